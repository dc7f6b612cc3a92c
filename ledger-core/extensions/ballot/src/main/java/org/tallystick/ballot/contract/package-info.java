/** Secret ballots: the contract {@link org.tallystick.ballot.contract.Poll}, and the terms of the protocol that it checks. */
@NullMarked
package org.tallystick.ballot.contract;

import org.jspecify.annotations.NullMarked;
