package org.tallystick.api;

import java.util.Optional;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;

/** The result of a query to a contract. */
public sealed interface QueryResult {
    /**
     * The answer.
     *
     * @param value in the contract's own encoding
     * @param at the block after which it holds
     */
    record Answer(Bytes value, BlockRef at) implements QueryResult {}

    /**
     * The contract rejected the query, or does not exist.
     *
     * @param code for programs
     * @param message for people
     * @param reason of a contract with records, as receipts have it
     */
    record Reverted(String code, String message, Optional<Outcome.Reverted> reason) implements QueryResult {
        /** Without a record. */
        public Reverted(String code, String message) {
            this(code, message, Optional.empty());
        }
    }

    /** The requested block is not final on this node yet; retry later. */
    record NotFinalYet(String message) implements QueryResult {}

    /**
     * This node does not keep the state after that block; one with a longer {@link Retention} may have it.
     *
     * @param from the lowest height that this node can answer
     */
    record Pruned(long from, String message) implements QueryResult {}

    /**
     * The contract's answer.
     *
     * @throws RevertedException when the contract rejected the query
     * @throws LedgerException when the state asked about is not here, with the reason
     */
    default Bytes resultOrThrow() {
        if (this instanceof Answer answer) {
            return answer.value();
        }
        throw this instanceof Reverted reverted
                ? new RevertedException(reverted.code(), reverted.message())
                : new LedgerException("no answer: " + this);
    }

    /**
     * The answer as a value, for a result that was asked for with the encoding of a query.
     *
     * @param state has the contracts' codecs
     * @throws RevertedException when the contract rejected the query, with its typed reason
     * @throws LedgerException when the state asked about is not here, or the answer does not fit the query
     */
    default <R> R answerTo(Query<R> query, LedgerState state) {
        return new TypedQuery<>(state, query).answer(this);
    }
}
