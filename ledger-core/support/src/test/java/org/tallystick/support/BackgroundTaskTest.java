package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BackgroundTaskTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(SECOND, Duration.ofSeconds(8));
    private static final RetryPolicy POLICY = RetryPolicy.of(BACKOFF, "counts");

    private final ManualScheduler time = new ManualScheduler();
    private final TaskWarnings warnings = new TaskWarnings();
    private final List<Long> startSeconds = new ArrayList<>();

    private BackgroundTask.Builder builder() {
        return BackgroundTask.builder(POLICY, time, time).reportTo(warnings);
    }

    private int recordStart() {
        startSeconds.add(time.now().toSeconds());
        return startSeconds.size();
    }

    static Stream<Throwable> failures() {
        return Stream.of(
                new IOException(),
                new IllegalStateException(),
                new InterruptedException(),
                new StackOverflowError(),
                new OutOfMemoryError(),
                new NoClassDefFoundError(),
                new AssertionError());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void everyFailureIsReportedAndRetried(Throwable failure) {
        builder()
                .build(() -> {
                    if (recordStart() > 5) {
                        return BackgroundTask.UNTIL_WOKEN;
                    } else if (failure instanceof Error error) {
                        throw error;
                    }
                    throw (Exception) failure;
                })
                .wake();

        time.advance(Duration.ZERO);
        assertThat(warnings.list())
                .singleElement()
                .asString()
                .contains(failure.getClass().getName());
        time.advance(Duration.ofHours(1));

        assertThat(startSeconds).containsExactly(0L, 1L, 3L, 7L, 15L, 23L);
        assertThat(warnings.list()).isEmpty();
    }

    @Test
    void aPeriodicTaskWaitsBeforeEachRoundUntilItIsClosed() {
        BackgroundTask task = builder().startPeriodic(Duration.ofSeconds(5), this::recordStart);

        time.advance(Duration.ofSeconds(12));
        task.wake();
        time.advance(Duration.ofSeconds(6));
        task.close();
        task.wake();

        assertThat(startSeconds).containsExactly(5L, 10L, 12L, 17L);
        assertThat(time.pending()).isZero();
    }

    @Test
    void onlyRetryNowEndsABackoff() {
        BackgroundTask task = builder().build(() -> {
            recordStart();
            throw new IOException();
        });
        task.wake();
        time.advance(Duration.ofSeconds(4));

        task.wake();
        time.advance(SECOND);
        task.retryNow();
        time.advance(Duration.ZERO);

        assertThat(startSeconds).containsExactly(0L, 1L, 3L, 5L);
    }

    @Test
    void theMinimumIntervalBatchesWakeUpsAndCountsTowardsTheDelay() {
        BackgroundTask task = builder().minInterval(Duration.ofSeconds(3)).build(() -> {
            recordStart();
            return Duration.ofSeconds(10);
        });
        task.wake();
        time.advance(SECOND);
        task.wake();
        task.wake();
        time.advance(Duration.ofSeconds(15));

        assertThat(startSeconds).containsExactly(0L, 3L, 13L);
    }

    @Test
    void aRoundWithoutAResultHasFailed() {
        builder().build(() -> null).wake();
        builder().buildAsync(() -> null).wake();

        time.advance(Duration.ZERO);

        assertThat(warnings.list()).hasSize(2);
    }

    @Test
    void aTaskThatCannotBeScheduledHasAWarningUntilAWakeUpRunsIt() {
        AtomicBoolean rejects = new AtomicBoolean(true);
        Scheduler scheduler = (delay, work) -> {
            if (rejects.get()) {
                throw new RejectedExecutionException();
            }
            return time.schedule(delay, work);
        };
        BackgroundTask task = BackgroundTask.builder(POLICY, scheduler, time).startPeriodic(SECOND, this::recordStart);
        assertThat(task.warning().orElseThrow()).contains("has stopped");

        rejects.set(false);
        task.wake();
        time.advance(SECOND);

        assertThat(task.warning()).isEmpty();
        assertThat(startSeconds).containsExactly(0L, 1L);
    }

    @Test
    void aClosedTaskIgnoresItsLastRoundAndLeavesTheWarnings() {
        CompletableFuture<Duration> round = new CompletableFuture<>();
        BackgroundTask task = builder().buildAsync(() -> round);
        task.wake();
        time.advance(Duration.ZERO);

        task.close();
        round.completeExceptionally(new InterruptedException());

        assertThat(task.warning()).isEmpty();
        assertThat(time.pending()).isZero();
    }

    @Test
    void anUncaughtExceptionIsOneLastingWarning() {
        warnings.uncaughtException(new Thread("first"), new IllegalStateException("secret"));
        warnings.uncaughtException(new Thread("second"), new StackOverflowError("secret"));

        assertThat(warnings.list())
                .singleElement()
                .asString()
                .contains("second", "StackOverflowError")
                .doesNotContain("secret");
    }

    @Test
    void roundsStartExactlyWhenTheModelSays() {
        long seed = Long.getLong("seed", System.nanoTime());
        SplittableRandom random = new SplittableRandom(seed);
        for (int run = 0; run < 100; run++) {
            Model model = new Model(Duration.ofSeconds(random.nextInt(3)), "seed " + seed);
            for (int step = 0; step < 100; step++) {
                model.step(random);
            }
        }
    }

    /** Drives a task with random events, and predicts the start of each round from the documented rules. */
    private static final class Model {
        private static final Duration NEVER = Duration.ofDays(1_000);

        private final ManualScheduler time = new ManualScheduler();
        private final Duration minInterval;
        private final String description;
        private final BackgroundTask task;

        private CompletableFuture<Duration> round = CompletableFuture.completedFuture(Duration.ZERO);
        private Duration pauseEnd = Duration.ZERO;
        private Duration delayEnd = NEVER;
        private boolean isWoken;
        private boolean skipsPause;
        private int failures;
        private int overlaps;

        Model(Duration minInterval, String description) {
            this.minInterval = minInterval;
            this.description = description;
            RetryPolicy policy = POLICY.withTolerance(failure -> 2);
            this.task = BackgroundTask.builder(policy, time, time)
                    .minInterval(minInterval)
                    .buildAsync(() -> {
                        overlaps += round.isDone() ? 0 : 1;
                        round = new CompletableFuture<>();
                        return round;
                    });
        }

        void step(SplittableRandom random) {
            Duration elapsed = Duration.ZERO;
            switch (random.nextInt(8)) {
                case 0 -> {
                    isWoken = true;
                    task.wake();
                }
                case 1 -> {
                    skipsPause = true;
                    task.retryNow();
                }
                case 2 -> succeed(random.nextInt(6));
                case 3 -> fail();
                default -> elapsed = SECOND;
            }
            boolean wasRunning = !round.isDone();
            time.advance(elapsed);

            boolean isDue = skipsPause || (hasPassed(pauseEnd) && (isWoken || hasPassed(delayEnd)));
            boolean hasStarted = !wasRunning && !round.isDone();
            assertThat(hasStarted).as(description).isEqualTo(!wasRunning && isDue);
            assertThat(task.warning().isPresent()).as(description).isEqualTo(failures > 2);
            assertThat(overlaps).as(description).isZero();
            assertThat(time.pending()).as(description).isLessThanOrEqualTo(1);
            if (hasStarted) {
                isWoken = false;
                skipsPause = false;
            }
        }

        private boolean hasPassed(Duration moment) {
            return time.now().compareTo(moment) >= 0;
        }

        private void succeed(int seconds) {
            boolean waits = seconds == 5;
            if (round.complete(waits ? BackgroundTask.UNTIL_WOKEN : Duration.ofSeconds(seconds))) {
                failures = 0;
                pauseEnd = time.now().plus(minInterval);
                delayEnd = waits ? NEVER : time.now().plusSeconds(seconds);
            }
        }

        private void fail() {
            if (round.completeExceptionally(new IOException())) {
                pauseEnd = time.now().plus(BACKOFF.delay(++failures));
                delayEnd = pauseEnd;
            }
        }
    }

    @Test
    void onRealThreadsNoWakeUpIsLostAndNoRoundsOverlap() throws InterruptedException {
        ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor();
        ExecutorService threads = Executors.newFixedThreadPool(3);
        AtomicInteger running = new AtomicInteger();
        AtomicBoolean hasOverlapped = new AtomicBoolean();
        Semaphore rounds = new Semaphore(0);
        try (BackgroundTask task = BackgroundTask.builder(POLICY, Scheduler.of(timers), threads)
                .build(() -> {
                    hasOverlapped.compareAndSet(false, running.incrementAndGet() > 1);
                    rounds.release();
                    running.decrementAndGet();
                    return Duration.ofHours(1);
                })) {
            for (int wakeUp = 0; wakeUp < 200; wakeUp++) {
                task.wake();
                assertThat(rounds.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            }
        } finally {
            timers.shutdownNow();
            threads.shutdownNow();
        }
        assertThat(hasOverlapped).isFalse();
    }
}
