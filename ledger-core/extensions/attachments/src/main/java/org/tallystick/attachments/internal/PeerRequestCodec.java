package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.attachments.AttachmentRecords.Register;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

/** Wire encoding of requests between custodians and of chunk responses. Stateless. */
final class PeerRequestCodec {

    /** The initial request buffer capacity, in bytes. */
    static final int INITIAL_BUFFER_SIZE = 256;

    private static final int OFFER = 1;
    private static final int COPY_CHUNK = 2;
    private static final int READ_CHUNK = 3;
    private static final int READINGS = 4;
    private static final int MAX_PURPOSE_BYTES = 32;
    private static final int SIGNATURE_BYTES = 64;

    /** Allows for the manifest in addition to maximum-size fields. */
    private static final int MAX_TOTAL_BYTES = 2 * LedgerAttachments.MAX_BYTES;

    /** An offer is encoded as the contract's registration call, which contains a deposit. */
    private static final ContractCodec REGISTER = new AttachmentsContract().codec();

    private PeerRequestCodec() {}

    static Bytes encode(PeerRequest request) {
        CanonicalWriter out = new CanonicalWriter(INITIAL_BUFFER_SIZE);
        if (request instanceof PeerRequest.Offer offer) {
            out.u8(OFFER).raw(REGISTER.encode(new Register(offer.deposit(), "", "")));
        } else if (request instanceof PeerRequest.CopyChunk copy) {
            out.u8(COPY_CHUNK).hash(copy.commitment()).i32(copy.index());
        } else if (request instanceof PeerRequest.ReadChunk read) {
            out.u8(READ_CHUNK).hash(read.commitment()).i32(read.index());
            writeTicket(read.ticket(), out);
        } else if (request instanceof PeerRequest.Readings readings) {
            out.u8(READINGS).u8(readings.commitments().size());
            readings.commitments().forEach(out::hash);
        }
        return out.toBytes();
    }

    private static void writeTicket(ReadTicket ticket, CanonicalWriter out) {
        out.hash(ticket.reader().hash())
                .text(ticket.purpose())
                .u64(ticket.until().toEpochMilli())
                .u8(ticket.signatures().size());
        ticket.signatures().forEach(signed -> out.publicKey(signed.key()).raw(signed.signature()));
    }

    /** Identifies an offer without decoding it. */
    static boolean isOffer(Bytes encoded) {
        return encoded.size() > 0 && encoded.get(0) == OFFER;
    }

    static PeerRequest decode(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        int kind = in.u8("kind");
        return switch (kind) {
            case OFFER -> readOffer(in);
            case COPY_CHUNK -> new PeerRequest.CopyChunk(in.hash("commitment"), in.i32("chunk"));
            case READ_CHUNK -> new PeerRequest.ReadChunk(in.hash("commitment"), in.i32("chunk"), readTicket(in));
            case READINGS -> readReadings(in);
            default -> throw new MalformedException("unknown request " + kind);
        };
    }

    private static PeerRequest readOffer(CanonicalReader in) throws MalformedException {
        if (REGISTER.call(in.raw("offer", in.remaining())) instanceof Register register) {
            return new PeerRequest.Offer(register.deposit());
        }
        throw new MalformedException("no offer");
    }

    /** Ignores signatures beyond the maximum number of keys per account, to bound the verification cost. */
    private static ReadTicket readTicket(CanonicalReader in) throws MalformedException {
        return new ReadTicket(
                new AccountId(in.hash("reader")),
                in.text("purpose", MAX_PURPOSE_BYTES),
                Instant.ofEpochMilli(in.u64("until")),
                in.list(
                        Math.min(in.u8("signatures"), AccountRecord.MAX_KEYS),
                        item -> new TransactionSignature(
                                item.publicKey("key"), item.raw("signature", SIGNATURE_BYTES))));
    }

    private static PeerRequest readReadings(CanonicalReader in) throws MalformedException {
        List<Hash> commitments = in.list(in.u8("number"), item -> item.hash("commitment"));
        if (commitments.isEmpty()) {
            throw new MalformedException("no commitment");
        }
        return new PeerRequest.Readings(commitments);
    }

    static Bytes encodeChunk(Chunk chunk) {
        return new CanonicalWriter(2 * Integer.BYTES + chunk.bytes().length)
                .u32(chunk.total())
                .bytes32(Bytes.wrap(chunk.bytes()))
                .toBytes();
    }

    static Chunk decodeChunk(Bytes response) throws IOException {
        CanonicalReader in = CanonicalReader.of(response);
        try {
            return new Chunk(
                    in.u32("size", MAX_TOTAL_BYTES),
                    in.bytes32("chunk", Chunk.SIZE).toArray());
        } catch (MalformedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
