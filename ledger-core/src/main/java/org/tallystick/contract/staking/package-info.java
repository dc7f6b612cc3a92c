/** The built-in {@code staking} contract: bonded stake elects the validators, earns the fees, and is slashed for equivocation. */
package org.tallystick.contract.staking;
