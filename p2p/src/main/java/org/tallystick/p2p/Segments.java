package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * The segment format: a four-byte length, a type byte, a four-byte channel number (channel frames only), and that many bytes of
 * the frame's body. If the top bit of the type is set, more segments of the frame follow, and the segment is at least
 * {@link #MIN_PARTIAL_BODY} long.
 */
final class Segments {
    /** The maximum body size of a segment. An urgent frame waits for at most one segment of another frame. */
    static final int MAX_BODY = 64 << 10;

    /** The minimum body size of a segment that does not end its frame. */
    static final int MIN_PARTIAL_BODY = 1 << 10;

    static final int LINK_HEADER = 5;
    static final int CHANNEL_HEADER = 9;
    static final int MORE = 0x80;

    private Segments() {}

    /** The body length of a frame's next segment. */
    static int length(OutFrame frame, int from, int limit) {
        return Math.min(frame.size() - from, limit);
    }

    /** Copies a link frame, which is always a single segment, into a new buffer. */
    static ByteBuf ofLink(ByteBufAllocator allocator, OutFrame frame) {
        return allocator
                .buffer(LINK_HEADER + frame.size())
                .writeInt(frame.size())
                .writeByte(frame.type().code())
                .writeBytes(frame.head());
    }

    /** Appends a frame's body to the last segment of a buffer, which starts at the given index. */
    static void extend(ByteBuf out, int segmentAt, OutFrame frame) {
        out.setInt(segmentAt, out.getInt(segmentAt) + frame.size());
        out.writeBytes(frame.head()).writeBytes(frame.payload());
    }

    /** Appends the next segment of a channel's frame to a buffer. */
    static void write(ByteBuf out, int channel, OutFrame frame, int from, int length) {
        int type = frame.type().code() | (frame.size() - from > length ? MORE : 0);
        out.writeInt(length).writeByte(type).writeInt(channel);
        int headLength = frame.head().length;
        int ofHead = Math.max(0, Math.min(headLength - from, length));
        if (ofHead > 0) {
            out.writeBytes(frame.head(), from, ofHead);
        }
        out.writeBytes(frame.payload(), from + ofHead - headLength, length - ofHead);
    }
}
