package org.tallystick.p2p;

import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * The receiving side of a channel's credit-based flow control. A peer may have {@link #SIZE} units outstanding. Backpressure
 * delays a channel's credit, so the link can still be read for other channels. I/O thread only.
 */
final class ReceiveWindow {
    /** The initial credit of each side. */
    static final int SIZE = 2 << 20;

    /** The minimum credit per grant. */
    static final int MIN_GRANT = SIZE / 4;

    /** The per-segment overhead: handling a segment takes about as long as reading this many bytes. */
    private static final int SEGMENT_COST = 512;

    private final RateLimiter byteRate;
    private final RateLimiter segmentRate;
    private int left = SIZE;
    private int bytes; // since the last grant, like the segment count
    private int segments;

    /**
     * A pending credit grant.
     *
     * @param units the amount of credit
     * @param waitNanos the delay before granting it, which enforces the peer's rate limits
     */
    record Grant(int units, long waitNanos) {}

    ReceiveWindow(TransportLimits limits) {
        byteRate = new RateLimiter(RateLimit.perSecond(limits.inboundBytesPerSecond()));
        segmentRate = new RateLimiter(RateLimit.perSecond(limits.inboundFramesPerSecond()));
    }

    /** The cost of a segment in credit units. */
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

    /** The units received since the last grant. */
    int ungranted() {
        return bytes + segments * SEGMENT_COST;
    }

    /** Grants credit for all units received since the last grant. */
    Grant grant(long now) {
        Grant grant =
                new Grant(ungranted(), Math.max(byteRate.acquire(bytes, now), segmentRate.acquire(segments, now)));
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
