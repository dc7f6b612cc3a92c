package org.tallystick.attachments.internal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Deposit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.TransactionSignature;
import org.tallystick.node.WireSamplesContract;

/** The requests between the custodians of attachments, and a chunk before its encryption. */
class CustodianSamplesTest extends WireSamplesContract {
    CustodianSamplesTest() {
        super("attachments");
    }

    @Override
    protected void addSamples() {
        AccountId reader = new AccountId(hash(10));
        Instant time = Instant.ofEpochMilli(1_700_000_000_000L);
        Deposit.DepositTerms terms = new Deposit.DepositTerms(
                "Bill",
                new Deposit.DataClass("town", "benefits"),
                reader,
                new AccountId(hash(11)),
                Optional.empty(),
                time);
        ReadTicket ticket = new ReadTicket(reader, "audit", time, List.of(new TransactionSignature(KEY, SIGNATURE)));
        addRequest("offer", new PeerRequest.Offer(new Deposit(terms, hash(9), List.of())));
        addRequest("copy-chunk", new PeerRequest.CopyChunk(hash(9), 2));
        addRequest("read-chunk", new PeerRequest.ReadChunk(hash(9), 2, ticket));
        addRequest("readings", new PeerRequest.Readings(List.of(hash(9), hash(12))));
        addBytes(
                "chunk",
                List.of(500, OPAQUE),
                unused -> PeerRequestCodec.encodeChunk(new Chunk(500, OPAQUE.toArray())),
                bytes -> {
                    Chunk chunk = PeerRequestCodec.decodeChunk(bytes);
                    return List.of(chunk.total(), Bytes.wrap(chunk.bytes()));
                });
    }

    private void addRequest(String name, PeerRequest request) {
        addBytes(name, request, PeerRequestCodec::encode, PeerRequestCodec::decode);
    }
}
