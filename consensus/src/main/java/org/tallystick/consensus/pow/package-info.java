/** The engine {@code pow}: the chain with the most work; see {@code ledger-core/docs/reference/consensus-poa-pow.md}. */
@Experimental
@NullMarked
package org.tallystick.consensus.pow;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
