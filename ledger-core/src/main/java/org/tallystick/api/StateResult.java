package org.tallystick.api;

import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/** The result of reading a state key. */
@Experimental
public sealed interface StateResult {
    /**
     * The key was read.
     *
     * @param value empty when the key had no value
     * @param at the block
     */
    record Found(Optional<Bytes> value, BlockRef at) implements StateResult {}

    /** As {@link QueryResult.NotFinalYet}. */
    record NotFinalYet(String message) implements StateResult {}

    /**
     * As {@link QueryResult.Pruned}.
     *
     * @param from the lowest height that this node can query
     */
    record Pruned(long from, String message) implements StateResult {}

    /**
     * The value, or empty when the key had none.
     *
     * @throws LedgerException when the requested state is unavailable, with the reason
     */
    default Optional<Bytes> resultOrThrow() {
        if (this instanceof Found found) {
            return found.value();
        }
        throw new LedgerException("no value: " + this);
    }
}
