package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Splits a link's byte stream into link frames and channel segments. Buffers at most one segment, and validates the header
 * before waiting for the body.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    /** The link. */
    interface Sink {
        /** Whether a link frame of this type is currently allowed. */
        boolean accepts(FrameType type);

        /** Whether channel segments are currently allowed. */
        boolean isUp();

        /** Handles a link frame; the body is valid only during the call. */
        void onFrame(FrameType type, ByteBuf body) throws ProtocolViolation;

        /** Handles a channel segment with its type byte; the body is valid only during the call. */
        void onSegment(int channel, int typeByte, ByteBuf body) throws ProtocolViolation;

        /** The peer violated the link protocol, so the link must be closed. */
        void onViolation(String text);

        /** Whether the link has closed, in which case further input is dropped. */
        boolean ended();
    }

    private final Sink sink;

    FrameDecoder(Sink sink) {
        this.sink = sink;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        try {
            while (!sink.ended() && decodeSegment(in)) {
                // the next
            }
        } catch (ProtocolViolation e) {
            sink.onViolation(e.getMessage());
        }
        if (sink.ended()) {
            in.skipBytes(in.readableBytes());
        }
    }

    /** Overridden because the superclass would keep reading from a paused link when no message was passed on. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        discardSomeReadBytes();
        ctx.fireChannelReadComplete();
    }

    private boolean decodeSegment(ByteBuf in) throws ProtocolViolation {
        if (in.readableBytes() < Segments.LINK_HEADER) {
            return false;
        }
        int length = in.getInt(in.readerIndex());
        int typeByte = in.getUnsignedByte(in.readerIndex() + Integer.BYTES);
        if (length < 0 || length > Segments.MAX_BODY) {
            throw new ProtocolViolation("a segment of " + length + " bytes");
        }
        if (typeByte < FrameType.FIRST_CHANNEL_CODE) {
            return decodeLinkFrame(in, length, typeByte);
        }
        if (!sink.isUp()) {
            throw new ProtocolViolation("a frame of a channel before the link is up");
        }
        if (in.readableBytes() < Segments.CHANNEL_HEADER + length) {
            return false;
        }
        int channel = in.skipBytes(Segments.LINK_HEADER).readInt();
        sink.onSegment(channel, typeByte, in.readSlice(length));
        return true;
    }

    private boolean decodeLinkFrame(ByteBuf in, int length, int code) throws ProtocolViolation {
        FrameType type = FrameType.ofCode(code);
        if (type == null) {
            throw new ProtocolViolation("a frame of unknown type " + code);
        }
        if (!sink.accepts(type)) {
            throw new ProtocolViolation("a frame of type " + type + " at the wrong time");
        }
        type.requireFits(length);
        if (in.readableBytes() < Segments.LINK_HEADER + length) {
            return false;
        }
        sink.onFrame(type, in.skipBytes(Segments.LINK_HEADER).readSlice(length));
        return true;
    }
}
