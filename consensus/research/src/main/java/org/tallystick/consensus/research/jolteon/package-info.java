/** Jolteon, as a baseline for research. Not for production. */
@Experimental
package org.tallystick.consensus.research.jolteon;

import org.tallystick.support.Experimental;
