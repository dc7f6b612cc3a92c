package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import org.tallystick.proof.Proof;
import org.tallystick.support.Experimental;

/**
 * The result of {@link LedgerState#queryBatch}. All of it is about one block.
 *
 * @param results those of the first queries, in their order; empty for one that has failed, which shows why if it runs alone
 * @param proof of the state that the queries have read, except those that were aborted or whose values do not fit. Empty if none
 *     was requested, or if the node cannot make one.
 */
@Experimental
public record QueryBatch(List<Optional<QueryResult>> results, Optional<Proof> proof) {
    /** Copies the list. */
    public QueryBatch {
        results = List.copyOf(results);
    }
}
