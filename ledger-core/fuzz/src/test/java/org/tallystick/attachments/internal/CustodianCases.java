package org.tallystick.attachments.internal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

/** What a custodian of attachments receives from a peer. */
public final class CustodianCases {
    private CustodianCases() {}

    public static List<FuzzCase> all() throws IOException {
        Hash commitment = SampleLedger.ASSET;
        ReadTicket ticket = new ReadTicket(SampleLedger.ACCOUNT, "audit", Instant.EPOCH, List.of())
                .signedBy(
                        List.of(SampleLedger.SENDER),
                        new ReadTicket.Scope(commitment, new NodeId(SampleLedger.SENDER.publicKey()), commitment));
        DepositTerms terms = new DepositTerms(
                "Note",
                new Deposit.DataClass("town", "notes"),
                SampleLedger.ACCOUNT,
                SampleLedger.ACCOUNT,
                Optional.empty(),
                Instant.EPOCH);
        List<Bytes> requests = Stream.of(
                        new PeerRequest.Offer(new Deposit(terms, commitment, ticket.signatures())),
                        new PeerRequest.CopyChunk(commitment, 0),
                        new PeerRequest.ReadChunk(commitment, 0, ticket),
                        new PeerRequest.Readings(List.of(commitment)))
                .map(PeerRequestCodec::encode)
                .toList();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        PersonalCodec.Part field =
                new PersonalCodec.Part("note", false, () -> new ByteArrayInputStream(new byte[] {'1'}));
        Hash written = AttachmentContent.write(commitment, List.of(field), () -> commitment, file)
                .commitment();
        Bytes chunk = PeerRequestCodec.encodeChunk(new Chunk(file.size(), file.toByteArray()));
        return List.of(
                FuzzCase.of("request to a custodian", requests, PeerRequestCodec::decode),
                FuzzCase.of("attachment", List.of(chunk), input -> {
                    try {
                        AttachmentContent.verify(index -> PeerRequestCodec.decodeChunk(input), written);
                    } catch (IOException documented) {
                        throw new MalformedException(documented.getMessage(), documented);
                    }
                }));
    }
}
