package org.tallystick.api;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;

/**
 * Makes the calls that have become due, such as at the end of a term: nothing happens on a ledger by itself.
 *
 * <p>The contract says what is due, with a query that answers with calls, and reverts a call that is no longer due. So each takes
 * effect once, however many nodes run a keeper. A call that stays due is made again after pauses that double, up to an hour.
 *
 * <p>{@link LedgerBuilder#keeper} serves every contract whose query is {@code Due(Instant now)}, and lends them no authority.
 * {@link Ledger#keeper} serves one query of any shape, and its account is the sender of whatever that query lists.
 */
public interface Keeper extends AutoCloseable {
    /** Names the query for what is due; usually its constructor, as in {@code Due::new}. */
    @FunctionalInterface
    interface Agenda {
        /** The query for the calls that are due at a time of the ledger. */
        Query<? extends List<? extends Call<?>>> dueAt(Instant now);
    }

    /** Makes no further calls; those under way are still reported. Idempotent. Closing the ledger does the same. */
    @Override
    void close();
}
