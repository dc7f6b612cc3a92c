/** The engine {@code pow}: the chain with the most work; see {@code ledger-core/docs/reference/consensus-pow.md}. */
@Experimental
package org.tallystick.consensus.pow;

import org.tallystick.support.Experimental;
