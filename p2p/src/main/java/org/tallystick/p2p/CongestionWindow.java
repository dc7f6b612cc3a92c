package org.tallystick.p2p;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * A delay-based limit on a link's unacknowledged bulk data. TCP alone fills the buffers of the kernel and of the bottleneck,
 * where a vote cannot overtake. This window keeps the backlog in the {@link SendQueue}s instead.
 *
 * <p>A PING follows each quarter of the window, and its PONG acknowledges all earlier data. The window follows the bytes that
 * the link delivers in one round trip plus the target delay. I/O thread only, except for {@link #size}.
 */
final class CongestionWindow {
    static final int INITIAL_SIZE = 16 << 10;

    private static final int PROBES_PER_WINDOW = 4;
    private static final int MIN_SIZE = PROBES_PER_WINDOW * Segments.MIN_PARTIAL_BODY;
    private static final int MAX_SIZE = 8 << 20;
    private static final long TARGET_DELAY_NANOS = 150_000_000;

    /** A PING that follows {@code offset} bytes; the first byte since the previous one was written at {@code startedAt}. */
    private record Probe(long offset, long inFlight, long startedAt, long sentAt) {}

    private final Deque<Probe> probes = new ArrayDeque<>(PROBES_PER_WINDOW);
    private volatile int size = INITIAL_SIZE;
    private long written;
    private long probed;
    private long acknowledged;
    private long unprobedSince;
    private long minRoundTrip = Long.MAX_VALUE;

    /** The window in bytes. */
    int size() {
        return size;
    }

    /** The maximum body size of the next segment of bulk data; 0 while the window is full. */
    int segmentLimit() {
        return isFull() ? 0 : Math.min(Segments.MAX_BODY, size / PROBES_PER_WINDOW);
    }

    boolean isFull() {
        return !probes.isEmpty() && written - acknowledged >= size;
    }

    /** Counts bulk data, and returns the nonce of a PING if one must follow it. */
    OptionalLong onWritten(long bytes, long now) {
        if (written == probed) {
            unprobedSince = now;
        }
        written += bytes;
        if (written - probed < size / PROBES_PER_WINDOW) {
            return OptionalLong.empty();
        }
        probed = written;
        probes.add(new Probe(written, written - acknowledged, unprobedSince, now));
        return OptionalLong.of(written);
    }

    /** Handles a PONG; returns whether it acknowledges data. */
    boolean onPong(long nonce, long now) {
        if (probes.isEmpty() || probes.element().offset() != nonce) {
            return false;
        }
        Probe probe = probes.remove();
        long roundTrip = now - probe.sentAt();
        // Delay that remains at the minimum size is not caused by this link, but for example by a new route.
        boolean isDrained = size == MIN_SIZE && probe.inFlight() < 2 * MIN_SIZE;
        minRoundTrip = isDrained ? roundTrip : Math.min(minRoundTrip, roundTrip);
        double target = (double) minRoundTrip + Math.max(TARGET_DELAY_NANOS, minRoundTrip);
        if (roundTrip > target) {
            resize(probe.inFlight() * target / roundTrip, size - size / PROBES_PER_WINDOW, size);
        } else { // measured from the first byte, so that light traffic does not open the window
            resize(probe.inFlight() * target / Math.max(1, now - probe.startedAt()), size, size + nonce - acknowledged);
        }
        acknowledged = nonce;
        return true;
    }

    private void resize(double estimate, long min, long max) {
        size = (int) Math.max(Math.max(MIN_SIZE, min), Math.min(Math.min(MAX_SIZE, max), (long) estimate));
    }
}
