package org.tallystick.anchor;

import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence.Covered;
import org.tallystick.anchor.AnchorEvidence.Renewal;
import org.tallystick.anchor.AnchorEvidence.WitnessReceipt;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Encodes and decodes an anchor. The length and magic bytes come last, so the anchor can be located after any proof. */
final class AnchorEvidenceCodec {
    private static final Bytes MAGIC = Bytes.utf8("tallystick/fixed");
    private static final int VERSION = 1;
    private static final int TRAILER_BYTES = Integer.BYTES + MAGIC.size();

    private AnchorEvidenceCodec() {}

    static Bytes encode(AnchorEvidence evidence) {
        CanonicalWriter out = new CanonicalWriter(4 << 10);
        out.u8(VERSION).bytes16(evidence.checkpoint());
        writePath(out, evidence.path());
        out.u8(evidence.receipts().size());
        evidence.receipts().forEach(receipt -> writeReceipt(out, receipt));
        out.u8(evidence.renewals().size());
        evidence.renewals().forEach(renewal -> writeRenewal(out, renewal));
        return out.u32(out.size()).raw(MAGIC).toBytes();
    }

    private static void writeRenewal(CanonicalWriter out, Renewal renewal) {
        writeReceipt(out, renewal.receipt());
        out.u64(renewal.size()).hash(renewal.root()).u8(renewal.covered().size());
        for (Covered covered : renewal.covered()) {
            out.u8(covered.position()).u64(covered.index());
            writePath(out, covered.path());
        }
    }

    private static void writeReceipt(CanonicalWriter out, WitnessReceipt receipt) {
        out.text(receipt.kind()).bytes16(receipt.bytes());
    }

    private static void writePath(CanonicalWriter out, List<Hash> path) {
        out.u8(path.size());
        path.forEach(out::hash);
    }

    /** A proof ends with its checksum, never with the magic bytes. */
    static AnchoredProof split(Bytes file) throws MalformedException {
        int trailerAt = file.size() - TRAILER_BYTES;
        if (trailerAt < 0 || !file.hasAt(file.size() - MAGIC.size(), MAGIC)) {
            return new AnchoredProof(file, Optional.empty());
        }
        int length = CanonicalReader.of(file.slice(trailerAt, Integer.BYTES)).u32("length of the anchor", trailerAt);
        int start = trailerAt - length;
        AnchorEvidence evidence = CanonicalReader.whole(file.slice(start, length), "anchor", AnchorEvidenceCodec::read);
        return new AnchoredProof(file.slice(0, start), Optional.of(evidence));
    }

    private static AnchorEvidence read(CanonicalReader in) throws MalformedException {
        in.version("anchor", VERSION);
        return new AnchorEvidence(
                in.bytes16("checkpoint", Anchors.MAX_NOTE),
                readPath(in),
                in.list(in.u8("number of receipts"), AnchorEvidenceCodec::readReceipt),
                in.list(in.u8("number of renewals"), AnchorEvidenceCodec::readRenewal));
    }

    private static Renewal readRenewal(CanonicalReader in) throws MalformedException {
        return new Renewal(
                readReceipt(in),
                in.u64("size of the renewed tree"),
                in.hash("root of the renewed tree"),
                in.list(in.u8("number of covered receipts"), AnchorEvidenceCodec::readCovered));
    }

    private static Covered readCovered(CanonicalReader in) throws MalformedException {
        return new Covered(in.u8("position of a receipt"), in.u64("index of a receipt"), readPath(in));
    }

    private static WitnessReceipt readReceipt(CanonicalReader in) throws MalformedException {
        return new WitnessReceipt(
                in.text("kind of witness", Anchors.MAX_NAME), in.bytes16("receipt", Anchors.MAX_EVIDENCE));
    }

    private static List<Hash> readPath(CanonicalReader in) throws MalformedException {
        return in.list(in.u8("length of a path"), reader -> reader.hash("hash of a path"));
    }
}
