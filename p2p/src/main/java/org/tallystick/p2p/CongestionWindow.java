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
 *
 * <p>The base round trip must not include the queue of other links on the same uplink. A link that counted it would open its
 * window and starve the others (the latecomer advantage of RFC 6817, section 4.4). Keep-alive PINGs therefore measure it too,
 * and it rises only after the window has stayed at its minimum.
 */
final class CongestionWindow {
    static final int INITIAL_SIZE = 16 << 10;

    private static final int PROBES_PER_WINDOW = 4;
    /** A probe costs about 300 bytes on the wire, with its response and their packet headers. */
    private static final int MIN_PROBE_BYTES = 2 * Segments.MIN_PARTIAL_BODY;

    private static final int MIN_SIZE = 2 * MIN_PROBE_BYTES;
    private static final int MAX_SIZE = 8 << 20;
    private static final long TARGET_DELAY_NANOS = 150_000_000;
    private static final long MIN_DRAINED_NANOS = 5_000_000_000L;

    /** A PING that follows {@code offset} bytes; the first byte since the previous one was written at {@code startedAt}. */
    private record Probe(long offset, long inFlight, long startedAt, long sentAt) {}

    private final Deque<Probe> probes = new ArrayDeque<>(PROBES_PER_WINDOW);
    private volatile int size = INITIAL_SIZE;
    private long written;
    private long probed;
    private long acknowledged;
    private long unprobedSince;
    private long minRoundTrip = Long.MAX_VALUE;
    private OptionalLong keepAliveSentAt = OptionalLong.empty();
    private OptionalLong drainedSince = OptionalLong.empty();

    /** The window in bytes. */
    int size() {
        return size;
    }

    /** The maximum body size of the next segment of bulk data; 0 while the window is full. */
    int segmentLimit() {
        return isFull() ? 0 : Math.min(Segments.MAX_BODY, probeBytes());
    }

    private int probeBytes() {
        return Math.max(MIN_PROBE_BYTES, size / PROBES_PER_WINDOW);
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
        if (written - probed < probeBytes()) {
            return OptionalLong.empty();
        }
        probed = written;
        probes.add(new Probe(written, written - acknowledged, unprobedSince, now));
        return OptionalLong.of(written);
    }

    /** Notes a keep-alive PING, and returns its nonce. */
    long onKeepAlive(long now) {
        keepAliveSentAt = OptionalLong.of(now);
        return now;
    }

    /** Handles a PONG; returns whether it acknowledges data. */
    boolean onPong(long nonce, long now) {
        if (keepAliveSentAt.equals(OptionalLong.of(nonce))) {
            keepAliveSentAt = OptionalLong.empty();
            minRoundTrip = Math.min(minRoundTrip, now - nonce);
        }
        if (probes.isEmpty() || probes.element().offset() != nonce) {
            return false;
        }
        Probe probe = probes.remove();
        long roundTrip = now - probe.sentAt();
        updateMinRoundTrip(roundTrip, now);
        double target = (double) minRoundTrip + Math.max(TARGET_DELAY_NANOS, minRoundTrip);
        if (roundTrip > target) {
            resize(probe.inFlight() * target / roundTrip, size - size / PROBES_PER_WINDOW, size);
        } else { // measured from the first byte, so that light traffic does not open the window
            resize(probe.inFlight() * target / Math.max(1, now - probe.startedAt()), size, size + nonce - acknowledged);
        }
        acknowledged = nonce;
        return true;
    }

    /** Delay that remains at the minimum size is not caused by this link, but for example by a new route. */
    private void updateMinRoundTrip(long roundTrip, long now) {
        minRoundTrip = Math.min(minRoundTrip, roundTrip);
        if (size > MIN_SIZE) {
            drainedSince = OptionalLong.empty();
        } else if (drainedSince.isEmpty()) {
            drainedSince = OptionalLong.of(now);
        } else if (now - drainedSince.getAsLong() >= MIN_DRAINED_NANOS) {
            minRoundTrip = roundTrip;
            drainedSince = OptionalLong.empty();
        }
    }

    private void resize(double estimate, long min, long max) {
        size = (int) Math.max(Math.max(MIN_SIZE, min), Math.min(Math.min(MAX_SIZE, max), (long) estimate));
    }
}
