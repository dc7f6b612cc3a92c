package org.tallystick.anchor.internal.service;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.anchor.witness.Witness.Progress.Stamped;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A pending time-stamp request and its progress.
 *
 * @param kind of the witness; no other can read the state
 * @param covers the size of the anchor, or the number of entries that are renewed
 * @param subject the anchor's note, or the root over those entries
 * @param since no honest stamp is older
 * @param fixed the result, until it is on the ledger
 */
record StampAttempt(
        String kind,
        boolean isRenewal,
        long covers,
        Bytes subject,
        Instant since,
        Bytes state,
        Optional<Stamped> fixed) {
    static final int MAX_BYTES = Witness.MAX_STATE + Anchors.MAX_NOTE + Anchors.MAX_EVIDENCE + 1024;

    private static final Bytes MAGIC = Bytes.utf8("tallystick/stamp\1");

    static StampAttempt ofAnchor(String kind, Anchors.Anchor anchor) {
        return new StampAttempt(kind, false, anchor.size(), anchor.note(), anchor.at(), Bytes.EMPTY, Optional.empty());
    }

    static StampAttempt ofRenewal(String kind, long count, Hash root, Instant now) {
        return new StampAttempt(kind, true, count, root.toBytes(), now, Bytes.EMPTY, Optional.empty());
    }

    Hash digest() {
        return isRenewal ? Hash.of(subject, 0) : Sha256.hash(subject);
    }

    StampAttempt withState(Bytes next) {
        return new StampAttempt(kind, isRenewal, covers, subject, since, next, Optional.empty());
    }

    StampAttempt withResult(Stamped result) {
        return new StampAttempt(kind, isRenewal, covers, subject, since, Bytes.EMPTY, Optional.of(result));
    }

    /** Encodes the fields, followed by their SHA-256. */
    Bytes toBytes() {
        CanonicalWriter out = new CanonicalWriter(1024).raw(MAGIC).bytes16(Bytes.utf8(kind));
        out.u8(isRenewal ? 1 : 0)
                .u64(covers)
                .bytes16(subject)
                .i64(since.toEpochMilli())
                .bytes32(state);
        out.u8(fixed.isPresent() ? 1 : 0);
        fixed.ifPresent(result -> {
            out.i64(result.time().toEpochMilli()).u8(result.expires().isPresent() ? 1 : 0);
            result.expires().ifPresent(end -> out.i64(end.toEpochMilli()));
            out.bytes16(result.evidence());
        });
        return out.hash(Sha256.hash(out.toBytes())).toBytes();
    }

    static StampAttempt read(Bytes file) throws MalformedException {
        int end = file.size() - Hash.SIZE;
        if (end < MAGIC.size() || !file.hasAt(0, MAGIC) || !file.hasAt(end, Sha256.hash(file.slice(0, end)))) {
            throw new MalformedException("the mark or the checksum is wrong");
        }
        CanonicalReader in = CanonicalReader.of(file.slice(MAGIC.size(), end - MAGIC.size()));
        return new StampAttempt(
                in.bytes16("kind", Anchors.MAX_NAME).toUtf8(),
                in.u8("is a renewal") == 1,
                in.u64("covers"),
                in.bytes16("subject", Anchors.MAX_NOTE),
                Instant.ofEpochMilli(in.i64("since")),
                in.bytes32("state", Witness.MAX_STATE),
                in.u8("is fixed") == 1 ? Optional.of(readResult(in)) : Optional.empty());
    }

    private static Stamped readResult(CanonicalReader in) throws MalformedException {
        return new Stamped(
                Instant.ofEpochMilli(in.i64("time")),
                in.u8("expires") == 1 ? Optional.of(Instant.ofEpochMilli(in.i64("end"))) : Optional.empty(),
                in.bytes16("evidence", Anchors.MAX_EVIDENCE));
    }
}
