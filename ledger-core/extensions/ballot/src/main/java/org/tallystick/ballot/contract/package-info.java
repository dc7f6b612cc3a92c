/** Secret ballots: the contract {@link org.tallystick.ballot.contract.Poll}, and the terms of the protocol that it checks. */
package org.tallystick.ballot.contract;
