package org.tallystick.bridge.relay;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.bridge.relay.RelayStatus.Concern;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Decides when a relay works: after a block of the source, within a second of a block of the target, and when a timer that the
 * last round has set runs out. Rounds run one after another, and only they touch the fields that are not final.
 */
final class RelayLoop implements AutoCloseable {
    private static final Duration TARGET_DELAY = Duration.ofSeconds(1);
    private static final Duration FIRST_RETRY = Duration.ofMillis(250);
    private static final Duration MAX_RETRY = Duration.ofMinutes(1);

    /** Two ledgers of a host open in either order, and two relays race; so the first failures are no news. */
    private static final int QUIET_FAILURES = 2;

    /** About a minute of failures, or a few seconds on a busy ledger. */
    private static final int LOGGED_FAILURE = 9;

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
    private volatile boolean isResting; // after a failure that has cost transactions; only the timer ends it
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
        if (!isResting && isQueued.compareAndSet(false, true)) {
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
        if (isResting || isClosed) {
            return;
        }
        timer.cancel();
        Duration pause = attempt();
        timer = runtime.schedule(pause, () -> {
            isResting = false;
            wake();
        });
    }

    /** Does a round, and returns the longest pause before the next. */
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
                status.warn(Concern.STALLED, "cannot go on, and keeps trying: " + describe(e));
                if (failures == LOGGED_FAILURE) {
                    status.logStall();
                }
            }
            isResting = round.transactionsSent() > sentBefore;
            Duration doubled = FIRST_RETRY.multipliedBy(1L << (failures - 1));
            return doubled.compareTo(MAX_RETRY) < 0 ? doubled : MAX_RETRY;
        }
    }

    private static String describe(RuntimeException fault) {
        return fault instanceof LedgerException ? fault.getMessage() : fault.toString();
    }

    /** Interrupts a round that is under way. What it has sent may still become final. */
    @Override
    public void close() {
        isClosed = true;
        sourceBlocks.close();
        targetBlocks.close();
        runtime.close();
    }

    /** Reports new blocks. A subscription ends with its node, so this subscribes again when it is asked to. */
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
                subscription.ended().whenComplete((ended, fault) -> onEnd.run());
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
