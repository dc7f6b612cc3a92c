package org.tallystick.consensus.pow;

import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;

/**
 * The {@code pow} fields of a header.
 *
 * @param epoch the epoch
 * @param quiet the number of directly preceding empty blocks, capped at the finality depth
 * @param clock the chain's accumulated non-idle time at the parent, in ms
 * @param parentTime the parent's timestamp
 * @param target the maximum proof value, in compact form
 * @param nonce the mined nonce; the last bytes of the encoded header
 */
record Work(long epoch, int quiet, long clock, long parentTime, int target, long nonce) {
    /** The size of the nonce at the end of an encoded header. */
    static final int NONCE_BYTES = 8;

    private static final int VERSION = 1;

    /** Returns a copy with another nonce. */
    Work with(long other) {
        return new Work(epoch, quiet, clock, parentTime, target, other);
    }

    Bytes encode() {
        return new CanonicalWriter(40)
                .u8(VERSION)
                .u64(epoch)
                .u8(quiet)
                .u64(clock)
                .u64(parentTime)
                .u32(target)
                .u64(nonce)
                .toBytes();
    }

    /** Decodes a header's fields; empty if it is not from this engine. */
    static Optional<Work> of(BlockHeader header) {
        CanonicalReader in = CanonicalReader.of(header.engineFields());
        try {
            if (in.u8("version") != VERSION) {
                return Optional.empty();
            }
            Work work = new Work(
                    in.u64("epoch"),
                    in.u8("quiet"),
                    in.u64("clock"),
                    in.u64("parent's time"),
                    in.u32("target", Integer.MAX_VALUE),
                    in.u64("nonce"));
            in.end("engine fields");
            return Optional.of(work);
        } catch (MalformedException e) {
            return Optional.empty(); // the caller reports the error
        }
    }
}
