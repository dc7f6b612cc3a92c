package org.tallystick.relay;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.model.LedgerException;
import org.tallystick.relay.RelayStatus.Concern;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Schedules a relay's rounds: after a source block, within a second of a target block, and when the previous round's timer
 * fires. Rounds run sequentially, and only they access the non-final fields.
 */
final class RelayLoop implements AutoCloseable {
    private static final Duration TARGET_DELAY = Duration.ofSeconds(1);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    /** Two ledgers of a host open in either order, and two relays race, so the first failures are not reported. */
    private static final int QUIET_FAILURES = 2;

    /** About a minute of failures, or a few seconds on a busy ledger. */
    private static final int FAILURES_BEFORE_LOGGING = 9;

    private final Supplier<Optional<Ledger>> source;
    private final RelayRound round;
    private final RelayStatus status;
    private final NodeRuntime runtime;
    private final Executor rounds;
    private final BlockWatch sourceBlocks = new BlockWatch(this::wake, this::wakeSoon);
    private final BlockWatch targetBlocks = new BlockWatch(this::wakeSoon, this::wakeSoon);
    private final Ledger target;
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private final AtomicBoolean isQueuedSoon = new AtomicBoolean();
    private volatile boolean isBackingOff; // set after a failure that cost transactions; cleared only by the timer
    private volatile boolean isClosed;
    private NodeRuntime.Scheduled timer = () -> {};
    private int failures;

    RelayLoop(Supplier<Optional<Ledger>> source, Ledger target, RelayRound round, RelayStatus status) {
        this.source = source;
        this.target = target;
        this.round = round;
        this.status = status;
        this.runtime = target.operations().newRuntime("tallystick-bridge", Duration.ZERO);
        this.rounds = runtime.serial("relay");
    }

    void start() {
        wake();
    }

    private void wake() {
        if (!isBackingOff && isQueued.compareAndSet(false, true)) {
            rounds.execute(this::run);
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

    private void run() {
        isQueued.set(false);
        if (isBackingOff || isClosed) {
            return;
        }
        timer.cancel();
        Duration pause = attempt();
        timer = runtime.schedule(pause, () -> {
            isBackingOff = false;
            wake();
        });
    }

    /** Runs a round, and returns the maximum delay before the next. */
    private Duration attempt() {
        long sentBefore = round.transactionsSent();
        try {
            targetBlocks.follow(target);
            Ledger open =
                    source.get().orElseThrow(() -> new LedgerException("that ledger is not open in this process"));
            sourceBlocks.follow(open);
            Duration pause = round.run(open);
            failures = 0;
            status.clear(Concern.STALLED);
            return pause;
        } catch (RuntimeException e) {
            failures = Math.min(failures + 1, Long.SIZE / 2);
            if (failures > QUIET_FAILURES && !isClosed) {
                status.warn(Concern.STALLED, "is stalled, and keeps retrying: " + describe(e));
                if (failures == FAILURES_BEFORE_LOGGING) {
                    status.logStall();
                }
            }
            isBackingOff = round.transactionsSent() > sentBefore;
            Duration doubled = INITIAL_BACKOFF.multipliedBy(1L << (failures - 1));
            return doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
        }
    }

    private static String describe(RuntimeException error) {
        return error instanceof LedgerException ? error.getMessage() : error.toString();
    }

    /** Interrupts a round in progress. Its submitted transactions may still become final. */
    @Override
    public void close() {
        isClosed = true;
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
                subscription = ledger.chain().subscribe(ledger.head().height() + 1, block -> onBlock.run());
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
