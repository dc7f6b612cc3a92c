package org.tallystick.ballot.internal.record;

import org.tallystick.contract.Query;

/** Asks the contract {@code Poll} about the state after the last block. */
public interface PollQueries {
    /** The answer. May block; throws a {@link org.tallystick.model.LedgerException} if there is none. */
    <R> R ask(Query<R> query);
}
