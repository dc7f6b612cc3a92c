package org.tallystick.p2p;

import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;

/** The frame types, each with its wire code, its maximum size across all segments, and its priority. */
enum FrameType {
    HELLO(1, 1 << 10, SendPriority.URGENT),
    READY(2, 16, SendPriority.URGENT),
    GOODBYE(3, 1 << 10, SendPriority.URGENT),
    PING(4, 16, SendPriority.URGENT),
    PONG(5, 16, SendPriority.URGENT),
    OFFER(7, 256, SendPriority.URGENT),
    ACCEPT(8, 256, SendPriority.URGENT),
    CONFIRM(9, 256, SendPriority.URGENT),
    CLOSE(10, 1 << 10, SendPriority.URGENT),
    CREDIT(11, 16, SendPriority.URGENT),
    INTRODUCE(12, 256, SendPriority.URGENT),
    CONSENSUS(16, Frames.withPayload(MessageKind.CONSENSUS.maxBytes()), SendPriority.URGENT),
    STATUS(17, Frames.withPayload(MessageKind.STATUS.maxBytes()), SendPriority.PROMPT),
    SYNC_REQUEST(18, Frames.withPayload(MessageKind.SYNC_REQUEST.maxBytes()), SendPriority.PROMPT),
    SYNC_RESPONSE(19, Frames.withPayload(MessageKind.SYNC_RESPONSE.maxBytes()), SendPriority.BULK),
    RELAY(20, Frames.withPayload(MessageKind.CONSENSUS.maxBytes()), SendPriority.URGENT),
    RELAYED(21, Frames.withPayload(MessageKind.CONSENSUS.maxBytes()), SendPriority.FOREIGN),
    UNREACHABLE(22, 64, SendPriority.PROMPT),
    ATTACHMENT(23, Frames.withPayload(MessageKind.ATTACHMENT.maxBytes()), SendPriority.BULK),
    PEERS(24, 4 << 10, SendPriority.PROMPT),
    BLOCK_DATA(25, Frames.withPayload(MessageKind.CONSENSUS.maxBytes()), SendPriority.PROPOSALS),
    REPORT(26, Frames.withPayload(MessageKind.REPORT.maxBytes()), SendPriority.PROMPT),
    ANNOUNCE(32, Frames.withPayload(Frames.MAX_IDS * 32), SendPriority.PROMPT),
    REQUEST(33, Frames.withPayload(Frames.MAX_IDS * 32), SendPriority.PROMPT),
    MISSING(34, Frames.withPayload(Frames.MAX_IDS * 32), SendPriority.PROMPT),
    TRANSACTION(35, Frames.withPayload(Topic.TRANSACTIONS.maxBytes()), SendPriority.TRANSACTIONS),
    BLOCK(36, Frames.withPayload(Topic.BLOCKS.maxBytes()), SendPriority.BULK),
    EVIDENCE(37, Frames.withPayload(Topic.EVIDENCE.maxBytes()), SendPriority.BULK);

    /** Frames with a smaller code belong to the link, and the others to a channel. */
    static final int FIRST_CHANNEL_CODE = 16;

    private static final FrameType[] BY_CODE = new FrameType[128];

    static {
        for (FrameType type : values()) {
            BY_CODE[type.code] = type;
        }
    }

    private final int code;
    private final int maxBytes;
    private final SendPriority lane;

    FrameType(int code, int maxBytes, SendPriority lane) {
        this.code = code;
        this.maxBytes = maxBytes;
        this.lane = lane;
    }

    int code() {
        return code;
    }

    int maxBytes() {
        return maxBytes;
    }

    void requireFits(int bytes) throws ProtocolViolation {
        if (bytes > maxBytes) {
            throw new ProtocolViolation(
                    "a frame of type " + this + " with " + bytes + " bytes or more, above " + maxBytes);
        }
    }

    SendPriority lane() {
        return lane;
    }

    /** Returns the type for a code from 0 to 127, or null if it is unassigned. */
    static FrameType ofCode(int code) {
        return BY_CODE[code];
    }

    static FrameType of(MessageKind kind) {
        return switch (kind) {
            case CONSENSUS -> CONSENSUS;
            case STATUS -> STATUS;
            case SYNC_REQUEST -> SYNC_REQUEST;
            case SYNC_RESPONSE -> SYNC_RESPONSE;
            case ATTACHMENT -> ATTACHMENT;
            case REPORT -> REPORT;
        };
    }

    static FrameType of(Topic topic) {
        return switch (topic) {
            case TRANSACTIONS -> TRANSACTION;
            case BLOCKS -> BLOCK;
            case EVIDENCE -> EVIDENCE;
        };
    }
}
