package org.tallystick.ballot.internal.record;

import org.tallystick.contract.Query;

/** Queries the {@code Poll} contract at the latest block. */
public interface PollQueries {
    /** Runs a query. May block; throws a {@link org.tallystick.model.LedgerException} on failure. */
    <R> R query(Query<R> query);
}
