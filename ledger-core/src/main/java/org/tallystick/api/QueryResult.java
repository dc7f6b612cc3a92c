package org.tallystick.api;

import java.util.Optional;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;

/** The result of a query to a contract. */
public sealed interface QueryResult {
    /**
     * The query succeeded.
     *
     * @param value the result, in the contract's encoding
     * @param at the block whose state was queried
     */
    record Answer(Bytes value, BlockRef at) implements QueryResult {}

    /**
     * The contract rejected the query, or does not exist.
     *
     * @param code a machine-readable code
     * @param message a human-readable message
     * @param reason the typed reason of a record contract, encoded as in receipts
     */
    record Reverted(String code, String message, Optional<Outcome.Reverted> reason) implements QueryResult {
        /** Creates a result without a typed reason. */
        public Reverted(String code, String message) {
            this(code, message, Optional.empty());
        }
    }

    /** The requested block is not final on this node yet; retry later. */
    record NotFinalYet(String message) implements QueryResult {}

    /**
     * This node does not retain the state of that block; a node with a longer {@link Retention} may.
     *
     * @param from the lowest height that this node can query
     */
    record Pruned(long from, String message) implements QueryResult {}

    /**
     * Returns the encoded result.
     *
     * @throws RevertedException when the contract rejected the query
     * @throws LedgerException when the state asked about is not here, with the reason
     */
    default Bytes resultOrThrow() {
        if (this instanceof Answer answer) {
            return answer.value();
        }
        throw this instanceof Reverted reverted
                ? RevertedException.of(reverted)
                : new LedgerException("no result: " + this);
    }

    /**
     * Decodes the result of the given query.
     *
     * @param codecs those of the ledger
     * @throws RevertedException if the contract rejected the query, with its typed reason
     * @throws LedgerException if the requested state is unavailable, or the result does not match the query
     */
    default <R> R answerTo(Query<R> query, ContractCodecs codecs) {
        return new TypedQuery<>(codecs, query).decodeResult(this);
    }
}
