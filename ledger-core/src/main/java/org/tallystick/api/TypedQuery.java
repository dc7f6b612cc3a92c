package org.tallystick.api;

import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;

/** Translates a query record into an encoded request, and the encoded result back into the query's answer. */
final class TypedQuery<R> {
    private final LedgerState state;
    private final Query<R> query;
    private final ContractCodec codec;

    TypedQuery(LedgerState state, Query<R> query) {
        this.state = state;
        this.query = query;
        this.codec = state.codec(query.getClass());
    }

    ContractId contract() {
        return codec.id();
    }

    Bytes request() {
        return codec.encode(query);
    }

    /** Decodes the answer; throws {@link RevertedException} with the decoded reason when the contract gave none. */
    R answer(QueryResult result) {
        if (result instanceof QueryResult.Reverted reverted && reverted.reason().isPresent()) {
            throw RevertedException.of(reverted.reason().get(), codec, state);
        }
        try {
            return codec.answer(query, result.resultOrThrow());
        } catch (MalformedException e) {
            throw new LedgerException("the answer to " + query + " cannot be read: " + e.getMessage(), e);
        }
    }
}
