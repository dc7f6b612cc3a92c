/** The built-in {@code staking} contract: bonded stake elects the validators, earns the fees, and is slashed for equivocation. */
@Experimental
package org.tallystick.contract.staking;

import org.tallystick.support.Experimental;
