/** Secret ballots: the contract {@link org.tallystick.contracts.poll.Poll}, and the terms of the protocol that it checks. */
package org.tallystick.contracts.poll;
