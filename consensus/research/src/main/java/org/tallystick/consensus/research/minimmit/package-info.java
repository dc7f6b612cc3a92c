/** Minimmit, as a baseline for research. Not for production. */
@Experimental
package org.tallystick.consensus.research.minimmit;

import org.tallystick.support.Experimental;
