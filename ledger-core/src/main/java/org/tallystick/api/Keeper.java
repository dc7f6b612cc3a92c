package org.tallystick.api;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;

/**
 * Background task that submits scheduled calls when they are due, for example at a deadline.
 *
 * <p>The contract provides a query that returns the due calls, and reverts a call that is no longer due. Each call therefore
 * takes effect once, however many nodes run a keeper. A call that stays due is retried with exponential backoff of up to one
 * hour.
 *
 * <p>{@link org.tallystick.api.bootstrap.LedgerBuilder#keeper} serves every contract with a {@code Due(Instant now)} query, without exposing its account's
 * permissions. {@link Ledger#keeper} serves one query of any signature, and its account is the sender of every call that the
 * query returns.
 */
public interface Keeper extends AutoCloseable {
    /** Factory for the query that returns due calls; usually a constructor reference, such as {@code Due::new}. */
    @FunctionalInterface
    interface DueQueryFactory {
        /** Returns the query for the calls that are due at the given ledger time. */
        Query<? extends List<? extends Call<?>>> dueAt(Instant now);
    }

    /** Stops submitting calls; calls in flight are still reported. Idempotent. Closing the ledger also closes the keeper. */
    @Override
    void close();
}
