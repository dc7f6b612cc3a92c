package org.tallystick.p2p;

/**
 * The receiving side of a channel's credit-based flow control. A peer may have {@link #SIZE} units outstanding. Backpressure
 * delays a channel's credit, so the link can still be read for other channels. I/O thread only.
 */
final class ReceiveWindow {
    /** The initial credit of each side. */
    static final int SIZE = 2 << 20;

    /** The minimum credit per grant. */
    static final int MIN_GRANT = SIZE / 4;

    /** What a segment costs besides its body: handling one takes about as long as reading this many bytes. */
    private static final int SEGMENT_COST = 512;

    private final TokenBucket byteRate;
    private final TokenBucket segmentRate;
    private int left = SIZE;
    private int bytes; // since the last grant, as the segments
    private int segments;

    /**
     * Credit to be given.
     *
     * @param units how much
     * @param waitNanos after how long, so that the peer keeps to the rates
     */
    record Grant(int units, long waitNanos) {}

    ReceiveWindow(TransportLimits limits, long now) {
        byteRate = new TokenBucket(limits.inboundBytesPerSecond(), limits.inboundBytesPerSecond(), now);
        segmentRate = new TokenBucket(limits.inboundFramesPerSecond(), limits.inboundFramesPerSecond(), now);
    }

    /** The units that a segment takes. */
    static int cost(int bodyBytes) {
        return bodyBytes + SEGMENT_COST;
    }

    void receive(int bodyBytes) throws ProtocolViolation {
        if (cost(bodyBytes) > left) {
            throw new ProtocolViolation("a segment of " + bodyBytes + " bytes without credit for it");
        }
        left -= cost(bodyBytes);
        bytes += bodyBytes;
        segments++;
    }

    /** The units that have come since the last grant. */
    int ungranted() {
        return bytes + segments * SEGMENT_COST;
    }

    /** Grants credit for all units received since the last grant. */
    Grant grant(long now) {
        Grant grant = new Grant(ungranted(), Math.max(byteRate.take(bytes, now), segmentRate.take(segments, now)));
        bytes = 0;
        segments = 0;
        return grant;
    }

    /** A grant has been sent. */
    void onGranted(int units) {
        left += units;
    }

    /** The units that the peer may still send. */
    int left() {
        return left;
    }
}
