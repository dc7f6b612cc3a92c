package org.tallystick.testkit.sim.conform;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.tallystick.testkit.sim.SimEngine;

/** Runs attacks with consecutive seeds in parallel, and finds the first that fails, whatever the number of threads. Runs once. */
final class AttackSearch {

    private static final ThreadMXBean THREAD_BEAN = ManagementFactory.getThreadMXBean();

    private static final long WATCHDOG_INTERVAL_MS = 500;
    private static final int REPORTED_FRAMES = 12;

    private record RunningAttack(long seed, long startNanos) {}

    private final Map<Thread, RunningAttack> running = new ConcurrentHashMap<>();
    private final SimEngine engine;
    private final long firstSeed;
    private final long runs;
    private final BooleanSupplier hasTime;
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong completed = new AtomicLong();
    private final AtomicLong firstFailed = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong processorNanos = new AtomicLong();

    AttackSearch(SimEngine engine, long firstSeed, long runs, BooleanSupplier hasTime) {
        this.engine = engine;
        this.firstSeed = firstSeed;
        this.runs = runs;
        this.hasTime = hasTime;
    }

    /**
     * Returns the lowest seed that fails.
     *
     * @throws IllegalStateException if one attack takes longer than the timeout, which is wall-clock time
     */
    OptionalLong run(int threads, Duration attackTimeout) throws InterruptedException {
        ExecutorService executor = Executors.newFixedThreadPool(threads, task -> {
            Thread thread = new Thread(task, "conformance");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                workers.add(executor.submit(this::work));
            }
            executor.shutdown();
            while (!executor.awaitTermination(WATCHDOG_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                running.forEach((thread, attack) -> requireNotStuck(thread, attack, attackTimeout));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        } finally {
            executor.shutdownNow();
        }
        return firstFailed.get() < runs ? OptionalLong.of(firstSeed + firstFailed.get()) : OptionalLong.empty();
    }

    private static void requireNotStuck(Thread thread, RunningAttack attack, Duration timeout) {
        if (System.nanoTime() - attack.startNanos() > timeout.toNanos()) {
            throw new IllegalStateException(
                    "the attack with seed " + attack.seed() + " has not ended after " + timeout.toSeconds()
                            + " s; an engine must not loop or block. It is"
                            + Arrays.stream(thread.getStackTrace())
                                    .limit(REPORTED_FRAMES)
                                    .map(frame -> "\n  at " + frame)
                                    .collect(Collectors.joining()));
        }
    }

    private void work() {
        long before = THREAD_BEAN.getCurrentThreadCpuTime();
        while (hasTime.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            long run = started.getAndIncrement();
            if (run >= Math.min(runs, firstFailed.get())) {
                break;
            }
            running.put(Thread.currentThread(), new RunningAttack(firstSeed + run, System.nanoTime()));
            try {
                if (new Attack(engine, firstSeed + run, key -> true).run().isPresent()) {
                    firstFailed.accumulateAndGet(run, Math::min);
                }
            } catch (RuntimeException e) {
                firstFailed.set(0); // stops the other workers
                throw new IllegalStateException(
                        "the attack with seed " + (firstSeed + run) + " could not be run: " + e, e);
            } finally {
                running.remove(Thread.currentThread());
            }
            completed.incrementAndGet();
        }
        processorNanos.addAndGet(THREAD_BEAN.getCurrentThreadCpuTime() - before);
    }

    /** Returns the number of attacks up to and including the first that failed. */
    long attacks() {
        return firstFailed.get() < runs ? firstFailed.get() + 1 : completed.get();
    }

    Duration processorTime() {
        return Duration.ofNanos(processorNanos.get());
    }
}
