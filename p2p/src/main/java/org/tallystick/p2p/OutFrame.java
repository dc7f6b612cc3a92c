package org.tallystick.p2p;

/**
 * An outbound frame: its body is {@code head} followed by {@code payload}. Neither array is modified after construction, so one
 * frame can be queued on many channels without copying.
 */
final class OutFrame {
    /** The approximate overhead of a queued frame: references and its queue entry. */
    private static final int OVERHEAD = 64;

    private final FrameType type;
    private final byte[] head;
    private final byte[] payload;

    OutFrame(FrameType type, byte[] head, byte[] payload) {
        this.type = type;
        this.head = head;
        this.payload = payload;
    }

    FrameType type() {
        return type;
    }

    byte[] head() {
        return head;
    }

    byte[] payload() {
        return payload;
    }

    /** The body size in bytes. */
    int size() {
        return head.length + payload.length;
    }

    /** The bytes charged for the frame in a queue. */
    int cost() {
        return size() + OVERHEAD;
    }
}
