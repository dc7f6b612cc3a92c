package org.tallystick.benchmarks.cluster.load;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Records client-side throughput and latency, separately for writes and reads.
 *
 * <p>A request is measured if its intended start is in the window, whenever it completes. Throughput counts acknowledgements in
 * the window. All requests of one window must complete before the next opens. Thread-safe.
 */
public final class Meter {
    /**
     * The statistics of one window.
     *
     * @param submitted measured requests
     * @param acknowledged measured requests that succeeded
     * @param acknowledgedInWindow successes that arrived in the window, regardless of start time
     * @param reverted measured writes that reverted
     * @param revertedInWindow reverts that arrived in the window
     * @param rejected requests rejected permanently
     * @param refused requests shed by a busy node
     * @param indeterminate requests with an unknown outcome
     * @param latency latencies of acknowledged and reverted requests, in microseconds
     */
    public record Counts(
            long submitted,
            long acknowledged,
            long acknowledgedInWindow,
            long reverted,
            long revertedInWindow,
            long rejected,
            long refused,
            long indeterminate,
            Histogram latency) {}

    /** Counters for one request type. */
    private static final class Tally {
        final Recorder latency = new Recorder(MAX_LATENCY_MICROS, 3);
        final LongAdder submitted = new LongAdder();
        final LongAdder acknowledged = new LongAdder();
        final LongAdder acknowledgedInWindow = new LongAdder();
        final LongAdder reverted = new LongAdder();
        final LongAdder revertedInWindow = new LongAdder();
        final LongAdder rejected = new LongAdder();
        final LongAdder refused = new LongAdder();
        final LongAdder indeterminate = new LongAdder();

        Counts takeCounts() {
            return new Counts(
                    submitted.sumThenReset(),
                    acknowledged.sumThenReset(),
                    acknowledgedInWindow.sumThenReset(),
                    reverted.sumThenReset(),
                    revertedInWindow.sumThenReset(),
                    rejected.sumThenReset(),
                    refused.sumThenReset(),
                    indeterminate.sumThenReset(),
                    latency.getIntervalHistogram());
        }
    }

    /** Three digits of precision up to ten minutes, in microseconds. */
    private static final long MAX_LATENCY_MICROS = 600_000_000L;

    private final Tally writes = new Tally();
    private final Tally reads = new Tally();
    private final Recorder live = new Recorder(MAX_LATENCY_MICROS, 3);
    private final LongAdder allCompleted = new LongAdder();
    private final AtomicLong lastFinalNanos = new AtomicLong();
    private volatile long windowStart;
    private volatile long windowEnd;
    private volatile boolean windowOpen;
    private volatile boolean windowClosed;

    /** Opens the measurement window. */
    public void openWindow() {
        windowStart = System.nanoTime();
        windowClosed = false;
        windowOpen = true;
    }

    /** Closes the window. Requests that were due in it are still measured, however late they are sent. */
    public void closeWindow() {
        windowEnd = System.nanoTime();
        windowClosed = true;
        windowOpen = false;
    }

    /** Records a request's intended start time, which may be in the past. */
    void onStart(LoadRequest request, long nanos) {
        boolean begun = windowOpen || windowClosed;
        boolean counted = begun && nanos - windowStart >= 0 && !(windowClosed && nanos - windowEnd >= 0);
        request.markStarted(nanos, counted);
        if (counted) {
            tallyOf(request).submitted.increment();
        }
    }

    /** Records a completed read, or a final write that succeeded or reverted. */
    void completed(LoadRequest request, boolean succeeded) {
        long now = System.nanoTime();
        Tally tally = tallyOf(request);
        allCompleted.increment();
        if (!request.isRead()) {
            lastFinalNanos.set(now);
        }
        long micros = Math.min(MAX_LATENCY_MICROS, Math.max(1, (now - request.startNanos()) / 1000));
        live.recordValue(micros);
        if (windowOpen) {
            (succeeded ? tally.acknowledgedInWindow : tally.revertedInWindow).increment();
        }
        if (request.counted()) {
            (succeeded ? tally.acknowledged : tally.reverted).increment();
            tally.latency.recordValue(micros);
        }
    }

    private Tally tallyOf(LoadRequest request) {
        return request.isRead() ? reads : writes;
    }

    void rejected(LoadRequest request) {
        if (request.counted()) {
            tallyOf(request).rejected.increment();
        }
    }

    /** Records a request that a busy node shed. */
    void refused(LoadRequest request) {
        if (request.counted()) {
            tallyOf(request).refused.increment();
        }
    }

    void indeterminate(LoadRequest request) {
        if (request.counted()) {
            tallyOf(request).indeterminate.increment();
        }
    }

    /** Returns the last window's write statistics. Call once, after all measured requests have completed. */
    public Counts writes() {
        return writes.takeCounts();
    }

    /** Returns the read statistics of the window. */
    public Counts reads() {
        return reads.takeCounts();
    }

    /** The total number of requests completed since the start, whether measured or not. */
    public long allCompleted() {
        return allCompleted.sum();
    }

    /** When the latest write was reported as final; 0 before the first. */
    public long lastFinalNanos() {
        return lastFinalNanos.get();
    }

    /** Returns the latencies of all requests since the last call, in microseconds. */
    public Histogram recentLatency() {
        return live.getIntervalHistogram();
    }
}
