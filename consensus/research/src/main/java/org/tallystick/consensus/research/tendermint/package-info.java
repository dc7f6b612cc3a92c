/** Tendermint, as a baseline for research. Not for production. */
@Experimental
package org.tallystick.consensus.research.tendermint;

import org.tallystick.support.Experimental;
