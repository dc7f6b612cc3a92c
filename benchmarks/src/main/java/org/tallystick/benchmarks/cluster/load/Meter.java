package org.tallystick.benchmarks.cluster.load;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Counts what clients see, writes and reads apart. A request counts for the result when its client wanted it inside the measured window; it then
 * counts with its outcome, whenever that comes. Throughput is what was acknowledged inside the window. Windows follow one
 * another; nothing of one may be on its way when the next opens. Safe for use by several threads.
 */
public final class Meter {
    /**
     * What came of a window.
     *
     * @param submitted requests that count
     * @param acknowledged those of them that succeeded: writes that are final, reads that were answered
     * @param acknowledgedInWindow such acknowledgements that came inside the window, whenever the request was wanted
     * @param reverted writes that count, and are final without effect
     * @param revertedInWindow such outcomes that came inside the window
     * @param rejected those that no node will take
     * @param refused those that a node was too busy for
     * @param indeterminate those with an unknown outcome
     * @param latency times of the acknowledged and the reverted ones, in microseconds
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

    /** The counters of one kind of request. */
    private static final class Tally {
        final Recorder latency = new Recorder(HIGHEST, 3);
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
    private static final long HIGHEST = 600_000_000L;

    private final Tally writes = new Tally();
    private final Tally reads = new Tally();
    private final Recorder live = new Recorder(HIGHEST, 3);
    private final LongAdder allCompleted = new LongAdder();
    private final AtomicLong lastFinalNanos = new AtomicLong();
    private volatile long windowStart;
    private volatile long windowEnd;
    private volatile boolean windowOpen;
    private volatile boolean windowClosed;

    /** What is wanted from now on counts. */
    public void openWindow() {
        windowStart = System.nanoTime();
        windowClosed = false;
        windowOpen = true;
    }

    /** What is wanted from now on does not count; what was wanted before still does, however late it begins. */
    public void closeWindow() {
        windowEnd = System.nanoTime();
        windowClosed = true;
        windowOpen = false;
    }

    /** A client wants a request, from the given moment on, which may be past. */
    void begin(LoadRequest request, long nanos) {
        boolean begun = windowOpen || windowClosed;
        boolean counted = begun && nanos - windowStart >= 0 && !(windowClosed && nanos - windowEnd >= 0);
        request.begin(nanos, counted);
        if (counted) {
            tallyOf(request).submitted.increment();
        }
    }

    /** The client has its answer: a read was answered, or a write is final, with success or reverted. */
    void completed(LoadRequest request, boolean succeeded) {
        long now = System.nanoTime();
        Tally tally = tallyOf(request);
        allCompleted.increment();
        if (!request.isRead()) {
            lastFinalNanos.set(now);
        }
        long micros = Math.min(HIGHEST, Math.max(1, (now - request.startNanos()) / 1000));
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

    /** A node was too busy to take it. */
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

    /** What came of the last window's writes; to be asked for once, when all that counts has ended. */
    public Counts writes() {
        return writes.takeCounts();
    }

    /** The same for its reads. */
    public Counts reads() {
        return reads.takeCounts();
    }

    /** All requests that were completed since the start, counted or not. */
    public long allCompleted() {
        return allCompleted.sum();
    }

    /** When the latest write was reported as final; 0 before the first. */
    public long lastFinalNanos() {
        return lastFinalNanos.get();
    }

    /** Times of all requests in microseconds since the last call. */
    public Histogram recentLatency() {
        return live.getIntervalHistogram();
    }
}
