package org.tallystick.benchmarks.load.driver;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;

/** A closed loop: the calling thread starts an operation whenever fewer than a given number are in flight. Not thread-safe. */
final class OperationLoop {
    private static final int STALL_TIMEOUT_SECONDS = 120;

    private final LongFunction<CompletableFuture<?>> operation;
    private final Runnable flush;
    private final Semaphore slots = new Semaphore(0);
    private final LongAdder acknowledged = new LongAdder();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private int inFlight;
    private long started;

    private OperationLoop(LongFunction<CompletableFuture<?>> operation, Runnable flush) {
        this.operation = operation;
        this.flush = flush;
    }

    static OperationLoop writing(LoadTarget target) {
        return new OperationLoop(target::write, target::flush);
    }

    static OperationLoop reading(RandomReads reads) {
        return new OperationLoop(number -> reads.next(), () -> {});
    }

    /** Allows a number of operations in flight until the next {@link #drain}. */
    void open(int limit) {
        inFlight = limit;
        slots.release(limit);
    }

    /** Runs for some time, and records the latency of each operation in microseconds when it completes. */
    void runFor(Duration duration, Histogram latencies) throws InterruptedException {
        long deadline = System.nanoTime() + duration.toNanos();
        while (slots.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            if (System.nanoTime() >= deadline) {
                slots.release();
                return;
            }
            startOperation(latencies);
        }
    }

    /** Like {@link #runFor}, for a number of operations. */
    void run(long count, Histogram latencies) throws InterruptedException {
        for (long i = 0; i < count; i++) {
            acquire(1);
            startOperation(latencies);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
    private void startOperation(Histogram latencies) {
        requireNoFailure();
        long start = System.nanoTime();
        operation.apply(started++).whenComplete((unused, error) -> {
            if (error == null) {
                latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
                acknowledged.increment();
            } else {
                failure.compareAndSet(null, error);
            }
            slots.release();
        });
    }

    /** Blocks until no operation is in flight. */
    void drain() throws InterruptedException {
        flush.run();
        acquire(inFlight);
        requireNoFailure();
    }

    private void acquire(int count) throws InterruptedException {
        if (!slots.tryAcquire(count, STALL_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("operations have not completed within " + STALL_TIMEOUT_SECONDS + " s");
        }
    }

    private void requireNoFailure() {
        if (failure.get() != null) {
            throw new IllegalStateException("an operation failed", failure.get());
        }
    }

    long acknowledged() {
        return acknowledged.sum();
    }
}
