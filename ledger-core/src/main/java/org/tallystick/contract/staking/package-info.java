/** The built-in {@code staking} contract: bonded stake elects the validators, earns the fees, and is slashed for equivocation. */
@Experimental
@NullMarked
package org.tallystick.contract.staking;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
