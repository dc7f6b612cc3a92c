package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Reassembles the segments of one channel into frames. It allocates only for bytes received, so a peer cannot make this node
 * hold more than it has sent. Each priority may have one incomplete frame. I/O thread only.
 */
final class FrameAssembler {
    /** The receiver of frames. */
    interface Sink {
        /** A complete frame; the body is valid only during the call. */
        void onFrame(FrameType type, ByteBuf body) throws ProtocolViolation;

        /** Called when the size of the partial frames changes; may close the channel. */
        void onUnfinished(int change);
    }

    private final Sink sink;
    private final Map<SendPriority, Unfinished> unfinished = new EnumMap<>(SendPriority.class);

    FrameAssembler(Sink sink) {
        this.sink = sink;
    }

    void add(int typeByte, ByteBuf body) throws ProtocolViolation {
        boolean more = (typeByte & Segments.MORE) != 0;
        FrameType type = check(body.readableBytes(), typeByte & ~Segments.MORE, more);
        if (more) {
            int change = unfinished
                    .computeIfAbsent(type.lane(), lane -> new Unfinished(type))
                    .add(body);
            sink.onUnfinished(change);
            return;
        }
        Unfinished partial = unfinished.remove(type.lane());
        if (partial == null) {
            sink.onFrame(type, body);
        } else {
            sink.onUnfinished(-partial.bytes);
            sink.onFrame(type, partial.completeWith(body));
        }
    }

    /** Discards partial frames after the channel has closed. */
    void drop() {
        unfinished.values().forEach(frame -> sink.onUnfinished(-frame.bytes));
        unfinished.clear();
    }

    private FrameType check(int length, int code, boolean more) throws ProtocolViolation {
        FrameType type = code < FrameType.FIRST_CHANNEL_CODE ? null : FrameType.ofCode(code);
        if (type == null) {
            throw new ProtocolViolation("a frame of unknown type " + code);
        }
        if (more && length < Segments.MIN_PARTIAL_BODY) {
            throw new ProtocolViolation("a segment of " + length + " bytes in a frame of type " + type);
        }
        Unfinished partial = unfinished.get(type.lane());
        if (partial != null && partial.type != type) {
            throw new ProtocolViolation("a frame of type " + type + " inside one of type " + partial.type);
        }
        if (partial != null && length == 0) {
            throw new ProtocolViolation("an empty segment at the end of a frame of type " + type);
        }
        type.requireFits(length + (partial == null ? 0 : partial.bytes));
        return type;
    }

    private static final class Unfinished {
        final FrameType type;
        final List<byte[]> parts = new ArrayList<>();
        int bytes;

        Unfinished(FrameType type) {
            this.type = type;
        }

        /** Copies a segment; returns its size. */
        int add(ByteBuf body) {
            byte[] part = ByteBufUtil.getBytes(body);
            parts.add(part);
            bytes += part.length;
            return part.length;
        }

        ByteBuf completeWith(ByteBuf last) {
            add(last);
            return Unpooled.wrappedBuffer(parts.size(), parts.toArray(byte[][]::new)); // on the heap, needs no release
        }
    }
}
