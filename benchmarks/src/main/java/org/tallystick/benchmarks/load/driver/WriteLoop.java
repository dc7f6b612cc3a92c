package org.tallystick.benchmarks.load.driver;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;

/** A closed loop: the calling thread starts a write whenever fewer than a given number are in flight. Not thread-safe. */
final class WriteLoop {
    private static final int STALL_TIMEOUT_SECONDS = 120;

    private final LoadTarget target;
    private final Semaphore slots = new Semaphore(0);
    private final LongAdder acknowledged = new LongAdder();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private int inFlight;
    private long started;

    WriteLoop(LoadTarget target) {
        this.target = target;
    }

    /** Allows a number of writes in flight until the next {@link #drain}. */
    void open(int limit) {
        inFlight = limit;
        slots.release(limit);
    }

    /** Writes for some time, and records the latency of each write in microseconds when it completes. */
    void writeFor(Duration duration, Histogram latencies) throws InterruptedException {
        long deadline = System.nanoTime() + duration.toNanos();
        while (slots.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            if (System.nanoTime() >= deadline) {
                slots.release();
                return;
            }
            startWrite(latencies);
        }
    }

    /** Like {@link #writeFor}, for a number of writes. */
    void write(long count, Histogram latencies) throws InterruptedException {
        for (long i = 0; i < count; i++) {
            acquire(1);
            startWrite(latencies);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
    private void startWrite(Histogram latencies) {
        requireNoFailure();
        long start = System.nanoTime();
        target.write(started++).whenComplete((unused, error) -> {
            if (error == null) {
                latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
                acknowledged.increment();
            } else {
                failure.compareAndSet(null, error);
            }
            slots.release();
        });
    }

    /** Blocks until no write is in flight. */
    void drain() throws InterruptedException {
        target.flush();
        acquire(inFlight);
        requireNoFailure();
    }

    private void acquire(int count) throws InterruptedException {
        if (!slots.tryAcquire(count, STALL_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("writes have not completed within " + STALL_TIMEOUT_SECONDS + " s");
        }
    }

    private void requireNoFailure() {
        if (failure.get() != null) {
            throw new IllegalStateException("a write failed", failure.get());
        }
    }

    long acknowledged() {
        return acknowledged.sum();
    }
}
