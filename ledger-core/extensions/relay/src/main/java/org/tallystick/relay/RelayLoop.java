package org.tallystick.relay;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.relay.RelayStatus.Concern;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;

/**
 * Schedules a relay's rounds: after a source block, within a second of a target block, and when the previous round's timer
 * fires. Thread-safe.
 */
final class RelayLoop implements AutoCloseable {
    private static final Duration TARGET_DELAY = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofMinutes(1));

    /** Two ledgers of a host open in either order, and two relays race, so the first failures are not reported. */
    private static final int QUIET_FAILURES = 2;

    private final Supplier<Optional<Ledger>> source;
    private final RelayRound round;
    private final RelayStatus status;
    private final NodeRuntime runtime;
    private final BackgroundTask task;
    private final BlockWatch sourceBlocks = new BlockWatch(this::wake, this::wakeSoon);
    private final BlockWatch targetBlocks = new BlockWatch(this::wakeSoon, this::wakeSoon);
    private final Ledger target;
    private final AtomicBoolean isQueuedSoon = new AtomicBoolean();
    private volatile boolean isWoken; // since the last round started
    private volatile boolean mayRetryEarly; // the last round failed without costing a transaction

    RelayLoop(Supplier<Optional<Ledger>> source, Ledger target, RelayRound round, RelayStatus status) {
        this.source = source;
        this.target = target;
        this.round = round;
        this.status = status;
        this.runtime = target.operations().newRuntime("tallystick-bridge", Duration.ZERO);
        RetryPolicy policy = new RetryPolicy(
                BACKOFF, failure -> status.stall(describe(failure)), failure -> QUIET_FAILURES, SafeText::thrown);
        this.task =
                BackgroundTask.builder(policy, runtime, runtime.serial("relay")).build(this::runRound);
    }

    void start() {
        wake();
    }

    /** Returns the stall warning while rounds keep failing, or a warning that they cannot be scheduled. */
    Optional<String> warning() {
        return task.warning();
    }

    private void wake() {
        isWoken = true;
        if (mayRetryEarly) {
            task.retryNow();
        } else {
            task.wake();
        }
    }

    private void wakeSoon() {
        if (isQueuedSoon.compareAndSet(false, true)) {
            runtime.schedule(TARGET_DELAY, () -> {
                isQueuedSoon.set(false);
                wake();
            });
        }
    }

    /** Runs a round, and returns the maximum delay before the next. */
    private Duration runRound() {
        mayRetryEarly = false;
        isWoken = false;
        long sentBefore = round.transactionsSent();
        try {
            targetBlocks.follow(target);
            Ledger open =
                    source.get().orElseThrow(() -> new LedgerException("that ledger is not open in this process"));
            sourceBlocks.follow(open);
            Duration pause = round.run(open);
            status.clear(Concern.STALLED);
            return pause;
        } catch (RuntimeException e) {
            mayRetryEarly = round.transactionsSent() == sentBefore;
            if (mayRetryEarly && isWoken) {
                task.retryNow();
            }
            throw e;
        }
    }

    private static String describe(Throwable error) {
        return error instanceof LedgerException ? error.getMessage() : error.toString();
    }

    /** Interrupts a round in progress. Its submitted transactions may still become final. */
    @Override
    public void close() {
        task.close();
        sourceBlocks.close();
        targetBlocks.close();
        runtime.close();
    }

    /** Reports new blocks. Resubscribes on demand, because a subscription ends when its node stops. */
    private static final class BlockWatch {
        private final Runnable onBlock;
        private final Runnable onEnd;
        private Subscription subscription;
        private boolean isClosed;

        BlockWatch(Runnable onBlock, Runnable onEnd) {
            this.onBlock = onBlock;
            this.onEnd = onEnd;
        }

        synchronized void follow(Ledger ledger) {
            if (!isClosed && (subscription == null || subscription.ended().isDone())) {
                if (subscription != null) {
                    subscription.close(); // clears its health notice
                }
                subscription = ledger.chain().subscribe(StoredHead.of(ledger).height() + 1, block -> onBlock.run());
                subscription.ended().whenComplete((ended, error) -> onEnd.run());
            }
        }

        synchronized void close() {
            isClosed = true;
            if (subscription != null) {
                subscription.close();
            }
        }
    }
}
