package org.tallystick.api;

import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;

/** Encodes a query record as a request, and decodes its result. */
final class TypedQuery<R> {
    private final ContractCodecs codecs;
    private final Query<R> query;
    private final ContractCodec codec;

    TypedQuery(ContractCodecs codecs, Query<R> query) {
        this.codecs = codecs;
        this.query = query;
        this.codec = codecs.codec(query.getClass());
    }

    ContractId contract() {
        return codec.id();
    }

    Bytes request() {
        return codec.encode(query);
    }

    /** Decodes the result; throws {@link RevertedException} with the decoded reason if the query reverted. */
    R decodeResult(QueryResult result) {
        if (result instanceof QueryResult.Reverted reverted && reverted.reason().isPresent()) {
            throw RevertedException.of(reverted.reason().get(), Optional.of(codec), codecs, null);
        }
        try {
            return codec.decodeResult(query, result.resultOrThrow());
        } catch (MalformedException e) {
            throw new LedgerException("the result of " + query + " cannot be read: " + e.getMessage(), e);
        }
    }
}
