package org.tallystick.internal.client.remote;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.QueryBatch;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Proof;

/** The bodies of the route {@code query-batches}, which {@code formats.md} specifies. */
public final class QueryBatchCodec {
    private QueryBatchCodec() {}

    /**
     * Queries of one type, within the limits of a {@linkplain SharedRequestCodec shared request}.
     *
     * @param proof supplies the epoch and the links, if the queries are to be proven; its subject is ignored
     */
    public record BatchRequest(List<Bytes> queries, Optional<ProofRequest> proof) {}

    public static Bytes encode(BatchRequest request) {
        return WireCodec.encode(out -> {
            SharedRequestCodec.writeParts(request.queries(), out);
            WireCodec.writeOptional(request.proof(), proof -> WireCodec.write(proof, out), out);
        });
    }

    public static BatchRequest readRequest(CanonicalReader in) throws MalformedException {
        return new BatchRequest(
                SharedRequestCodec.readParts(in), WireCodec.readOptional(in, WireCodec::readProofRequest));
    }

    public static void write(QueryBatch batch, CanonicalWriter out) {
        out.u8(batch.results().size());
        for (Optional<QueryResult> result : batch.results()) {
            WireCodec.writeOptional(result, present -> WireCodec.write(present, out), out);
        }
        WireCodec.writeOptional(batch.proof(), proof -> out.bytes32(proof.toBytes()), out);
    }

    /** Reads the response to a request with a number of queries. */
    public static QueryBatch readResponse(CanonicalReader in, int queries) throws MalformedException {
        int count = in.u8("number of results");
        if (count < 1 || count > queries) {
            throw new MalformedException("it has " + count + " results for " + queries + " queries");
        }
        return new QueryBatch(
                in.list(count, result -> WireCodec.readOptional(result, WireCodec::readQueryResult)),
                WireCodec.readOptional(in, proof -> Proof.read(proof.bytes32("proof", WireCodec.MAX_RESPONSE_BYTES))));
    }
}
