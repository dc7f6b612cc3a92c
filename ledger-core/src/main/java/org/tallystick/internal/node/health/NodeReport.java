package org.tallystick.internal.node.health;

import java.util.BitSet;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.ValidatorSet;

/**
 * What a node tells one peer about itself. It contains no text, so a peer cannot put words into a diagnosis.
 *
 * @param condition the sender's state
 * @param hasStopped whether the sender is about to leave the network because of that condition
 * @param epoch the sender's epoch
 * @param heard the validators of that epoch from which the sender receives messages, by index
 * @param clockSteps the number of times that the sender's clock was set
 * @param isKeyDuplicated whether the sender has seen two live processes with the receiver's key
 * @param isSaturated whether the sender's link to the receiver is saturated
 */
public record NodeReport(
        NodeCondition condition,
        boolean hasStopped,
        long epoch,
        BitSet heard,
        int clockSteps,
        boolean isKeyDuplicated,
        boolean isSaturated) {
    private static final int STOPPED = 1;
    private static final int KEY_DUPLICATED = 2;
    private static final int SATURATED = 4;

    /** Bounds a timestamp at about the year 10,000, so that differences cannot overflow. */
    private static final long MAX_CLOCK_MILLIS = 1L << 48;

    /** A report with the sender's wall clock at the time of sending. */
    record Timed(NodeReport report, long clockMillis) {}

    @SuppressWarnings("EnumOrdinal") // NodeCondition documents its ordinals as wire codes
    byte[] encode(long clockMillis) {
        int flags = (hasStopped ? STOPPED : 0) | (isKeyDuplicated ? KEY_DUPLICATED : 0) | (isSaturated ? SATURATED : 0);
        return new CanonicalWriter(32)
                .u8(condition.ordinal())
                .u8(flags)
                .u64(epoch)
                .bytes16(Bytes.wrap(heard.toByteArray()))
                .i32(clockSteps)
                .i64(clockMillis)
                .toArray();
    }

    /** Ignores unknown flags and trailing bytes, which later versions may add. */
    static Timed decode(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        NodeCondition condition = NodeCondition.ofCode(in.u8("condition"));
        int flags = in.u8("flags");
        NodeReport report = new NodeReport(
                condition,
                (flags & STOPPED) != 0,
                in.u64("epoch"),
                BitSet.valueOf(in.bytes16("validators", ValidatorSet.MAX_SIZE / Byte.SIZE)
                        .toArray()),
                in.i32("clock steps"),
                (flags & KEY_DUPLICATED) != 0,
                (flags & SATURATED) != 0);
        return new Timed(report, Math.max(0, Math.min(MAX_CLOCK_MILLIS, in.i64("clock"))));
    }
}
