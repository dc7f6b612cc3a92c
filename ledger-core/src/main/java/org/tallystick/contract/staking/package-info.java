/** The built-in contract {@code staking}: bonded stake elects the validators, earns the fees, and burns for equivocation. */
package org.tallystick.contract.staking;
