/** Raft, as a baseline for research. Not for production. */
@Experimental
package org.tallystick.consensus.research.raft;

import org.tallystick.support.Experimental;
