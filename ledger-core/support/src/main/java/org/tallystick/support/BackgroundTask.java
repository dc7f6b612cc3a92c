package org.tallystick.support;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A loop that runs rounds of work until it is closed, and that no failure ends.
 *
 * <ul>
 *   <li>Rounds start on the executor and never overlap. Each happens-before the next.
 *   <li>A round returns the delay before the next one. {@link #wake()} ends that delay early.
 *   <li>A round that fails, even with an {@link Error} or an interrupt, is retried after the backoff of the {@link RetryPolicy}.
 *       {@link FailureTracker} defines what is logged, and when there is a {@link #warning()}.
 *   <li>If the scheduler or the executor throws, the task has a warning and waits for the next wake-up.
 * </ul>
 *
 * <p>The owner passes the warning on to the node's health, usually with {@link Builder#reportTo}. The task has no thread or clock
 * of its own, so it runs unchanged in a simulation. Thread-safe; no method blocks.
 */
@Experimental
public final class BackgroundTask implements AutoCloseable {
    /** The delay with which a round asks for no further round until the task is woken. */
    public static final Duration UNTIL_WOKEN = ChronoUnit.FOREVER.getDuration();

    private static final ThrottledLogger LOG = ThrottledLogger.of(BackgroundTask.class);

    private enum State {
        /** Before the first round, or in the delay that a round has asked for. A wake-up starts a round. */
        WAITING,
        /** A round is queued. It sees whatever caused a wake-up until now. */
        QUEUED,
        RUNNING,
        /** In a backoff or the minimum interval. A wake-up takes effect at its end. */
        PAUSED,
        CLOSED
    }

    private final Scheduler scheduler;
    private final Executor executor;
    private final Duration minInterval;
    private final Optional<TaskWarnings> warnings;
    private final FailureTracker failures;
    private final Callable<? extends CompletionStage<Duration>> round;

    private volatile Optional<String> stoppedWarning = Optional.empty();

    private State state = State.WAITING; // guarded by this, as are the fields below
    private boolean isWoken;
    private boolean skipsPause;
    private Optional<Timer> timer = Optional.empty();

    private BackgroundTask(Builder builder, Callable<? extends CompletionStage<Duration>> round) {
        this.scheduler = builder.scheduler;
        this.executor = builder.executor;
        this.minInterval = builder.minInterval;
        this.warnings = builder.warnings;
        this.failures = new FailureTracker(builder.policy);
        this.round = Objects.requireNonNull(round, "round");
    }

    /**
     * Returns a builder.
     *
     * @param executor starts the rounds. It may run them inline only if they are as short as the scheduler requires, and do not
     *     keep returning a delay of zero
     */
    public static Builder builder(RetryPolicy policy, Scheduler scheduler, Executor executor) {
        return new Builder(policy, scheduler, executor);
    }

    /** Schedules the first round after a delay. Does nothing if a round is already scheduled or running. */
    public void start(Duration delay) {
        Runnable action;
        synchronized (this) {
            if (state != State.WAITING || timer.isPresent()) {
                return;
            }
            action = await(delay);
        }
        perform(action);
    }

    /** Requests a round: at once, or after the current round, backoff or minimum interval. Requests are coalesced. */
    public void wake() {
        request(false);
    }

    /** Like {@link #wake()}, but also skips the backoff or minimum interval before that round. */
    public void retryNow() {
        request(true);
    }

    private void request(boolean skips) {
        Runnable action;
        synchronized (this) {
            isWoken = true;
            skipsPause |= skips;
            if (state != State.WAITING && !(state == State.PAUSED && skips)) {
                return;
            }
            action = enqueue();
        }
        perform(action);
    }

    /** Returns the text for the node's health; empty unless the task keeps failing or cannot be scheduled. */
    public Optional<String> warning() {
        return stoppedWarning.or(failures::warning);
    }

    /** Starts no further round. A running round is neither interrupted nor awaited, and its outcome is ignored. Idempotent. */
    @Override
    public void close() {
        Optional<Timer> pending;
        synchronized (this) {
            state = State.CLOSED;
            pending = timer;
            timer = Optional.empty();
        }
        warnings.ifPresent(collector -> collector.remove(this));
        pending.ifPresent(Timer::cancel);
    }

    private void runRound() {
        synchronized (this) {
            if (state != State.QUEUED) {
                return;
            }
            state = State.RUNNING;
            isWoken = false;
            skipsPause = false;
        }
        stoppedWarning = Optional.empty();
        CompletionStage<Duration> outcome;
        try {
            outcome = Objects.requireNonNull(round.call(), "the round returned no future");
        } catch (Throwable e) {
            endRound(null, e);
            return;
        }
        var unused = outcome.whenComplete(this::endRound);
    }

    private void endRound(Duration delay, Throwable failure) {
        boolean hasFailed = failure != null || delay == null;
        try {
            if (isClosed()) {
                return;
            } else if (hasFailed) {
                failures.recordFailure(failure != null ? failure : new NullPointerException("the round's delay"));
            } else {
                failures.recordSuccess();
            }
        } finally { // logging needs memory, which may be exhausted
            perform(hasFailed ? afterRound(failures.retryDelay(), Duration.ZERO) : afterSuccess(delay));
        }
    }

    private synchronized boolean isClosed() {
        return state == State.CLOSED;
    }

    private Runnable afterSuccess(Duration delay) {
        return afterRound(minInterval, delay.equals(UNTIL_WOKEN) ? delay : delay.minus(minInterval));
    }

    // Each transition below holds the lock, and returns the calls to the scheduler or executor, which must not hold it.

    /** Begins a pause that a wake-up does not end, followed by a delay that it does. */
    private synchronized Runnable afterRound(Duration pause, Duration delay) {
        if (state == State.CLOSED) {
            return () -> {};
        } else if (pause.isZero() || skipsPause) {
            return await(delay);
        }
        state = State.PAUSED;
        return setTimer(pause, delay);
    }

    private synchronized Runnable await(Duration delay) {
        if (isWoken || delay.isZero() || delay.isNegative()) {
            return enqueue();
        }
        state = State.WAITING;
        return delay.equals(UNTIL_WOKEN) ? () -> {} : setTimer(delay, Duration.ZERO);
    }

    private synchronized Runnable enqueue() {
        Optional<Timer> obsolete = timer;
        timer = Optional.empty();
        state = State.QUEUED;
        return () -> {
            obsolete.ifPresent(Timer::cancel);
            executor.execute(this::runRound);
        };
    }

    private synchronized Runnable setTimer(Duration delay, Duration delayAfterwards) {
        Timer next = new Timer(delayAfterwards);
        timer = Optional.of(next);
        return () -> next.start(delay);
    }

    private synchronized Runnable onTimer(Timer fired) {
        if (!timer.equals(Optional.of(fired))) {
            return () -> {};
        }
        timer = Optional.empty();
        return await(fired.delayAfterwards);
    }

    private void perform(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            synchronized (this) {
                if (state == State.CLOSED || state == State.RUNNING) {
                    return;
                }
                state = State.WAITING;
                timer = Optional.empty();
                stoppedWarning = Optional.of("A background task has stopped, because scheduling it failed with "
                        + e.getClass().getName() + ". See the log, and restart the node.");
            }
            LOG.error("a background task cannot be scheduled", e);
        }
    }

    /** A timer of this task. It has no effect once another has replaced it. */
    private final class Timer {
        private final Duration delayAfterwards;
        private volatile Scheduler.Scheduled handle = () -> {};
        private volatile boolean isCancelled;

        Timer(Duration delayAfterwards) {
            this.delayAfterwards = delayAfterwards;
        }

        void start(Duration delay) {
            handle = scheduler.schedule(delay, () -> perform(onTimer(this)));
            if (isCancelled) {
                handle.cancel();
            }
        }

        void cancel() {
            isCancelled = true;
            handle.cancel();
        }
    }

    /** Builds a task. Not thread-safe. */
    public static final class Builder {
        private final RetryPolicy policy;
        private final Scheduler scheduler;
        private final Executor executor;
        private Duration minInterval = Duration.ZERO;
        private Optional<TaskWarnings> warnings = Optional.empty();

        private Builder(RetryPolicy policy, Scheduler scheduler, Executor executor) {
            this.policy = Objects.requireNonNull(policy, "policy");
            this.scheduler = Objects.requireNonNull(scheduler, "scheduler");
            this.executor = Objects.requireNonNull(executor, "executor");
        }

        /**
         * Sets the minimum time from a successful round to the next, which batches wake-ups. The default is zero.
         *
         * @throws IllegalArgumentException if it is negative
         */
        public Builder minInterval(Duration value) {
            if (value.isNegative()) {
                throw new IllegalArgumentException("the minimum interval must not be negative: " + value);
            }
            minInterval = value;
            return this;
        }

        /** Lists the task's warning in a collector, until the task is closed. */
        public Builder reportTo(TaskWarnings collector) {
            warnings = Optional.of(collector);
            return this;
        }

        /** Builds and starts a task that waits for the given interval before each round. */
        public BackgroundTask startPeriodic(Duration interval, Runnable round) {
            BackgroundTask task = build(() -> {
                round.run();
                return interval;
            });
            task.start(interval);
            return task;
        }

        /**
         * Builds a task that is idle until it is started or woken.
         *
         * @param round may block the executor. Returns the delay before the next round: zero if there is more work, or
         *     {@link #UNTIL_WOKEN}
         */
        public BackgroundTask build(Callable<Duration> round) {
            return buildAsync(() -> CompletableFuture.completedFuture(round.call()));
        }

        /** Like {@link #build}, for a round that ends when its future completes, on any thread. */
        public BackgroundTask buildAsync(Callable<? extends CompletionStage<Duration>> round) {
            BackgroundTask task = new BackgroundTask(this, round);
            warnings.ifPresent(collector -> collector.add(task));
            return task;
        }
    }
}
