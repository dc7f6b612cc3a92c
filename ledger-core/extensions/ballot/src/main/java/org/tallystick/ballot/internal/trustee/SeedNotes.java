package org.tallystick.ballot.internal.trustee;

import java.util.Optional;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The usage restrictions of a seed, stored next to it, where no contract can change them.
 *
 * @param terms the hash of the terms under which the seed was made
 * @param attempt at the key, from 1
 * @param audited present once the poll is open
 */
record SeedNotes(Hash terms, int attempt, Optional<AuditedBallots> audited) {
    static final int MAX_BYTES = 64 << 10;

    private static final int VERSION = 1;

    SeedNotes with(AuditedBallots further) {
        return new SeedNotes(terms, attempt, Optional.of(further));
    }

    /** Encodes the notes with a trailing checksum. */
    Bytes toBytes() {
        CanonicalWriter out =
                new CanonicalWriter(MAX_BYTES).u8(VERSION).hash(terms).i32(attempt);
        audited.ifPresent(ballots -> out.hash(ballots.setup())
                .hash(ballots.chain().last())
                .u64(ballots.chain().length())
                .bytes16(ballots.tally())
                .bytes16(ballots.used())
                .u8(ballots.isFinal() ? 1 : 0));
        return out.hash(Sha256.hash(out.toArray())).toBytes();
    }

    static SeedNotes read(Bytes bytes) throws MalformedException {
        int size = bytes.size() - Hash.SIZE;
        if (size < 0 || !bytes.hasAt(size, Sha256.hash(bytes.slice(0, size)))) {
            throw new MalformedException("the checksum is wrong");
        }
        return CanonicalReader.whole(bytes.slice(0, size), "notes", in -> {
            in.version("notes", VERSION);
            SeedNotes notes = new SeedNotes(in.hash("terms"), in.i32("attempt"), Optional.empty());
            return in.remaining() == 0 ? notes : notes.with(readAudited(in));
        });
    }

    private static AuditedBallots readAudited(CanonicalReader in) throws MalformedException {
        return new AuditedBallots(
                in.hash("setup"),
                new EventChain(in.hash("last event"), in.u64("events")),
                in.bytes16("tally", MAX_BYTES),
                in.bytes16("used credentials", MAX_BYTES),
                in.u8("final") != 0);
    }
}
