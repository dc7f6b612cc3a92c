/** Proof of stake outside its contract: the record of proposers, and the calls that a validator's node sends. */
package org.tallystick.internal.node.staking;
