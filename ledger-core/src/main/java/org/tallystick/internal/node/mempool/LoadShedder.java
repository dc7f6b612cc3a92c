package org.tallystick.internal.node.mempool;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.tallystick.api.SubmitResult;

/**
 * Load shedder: applies backpressure by comparing the pending transactions with recent throughput. A new transaction is
 * rejected immediately if its expected wait for a block exceeds 0.15 s plus three of the engine's block intervals. The time
 * that a block then needs to become final is not counted. {@link Backpressure} supplies the queue depth.
 *
 * <p>On a wide-area network, a transaction waits longer than that even without a queue. The allowed wait is therefore at least four
 * times the {@link BaseLatency}, up to one second.
 *
 * <p>After a second without overload a burst is admitted, since recent throughput may only reflect low demand. The limit also
 * applies while nothing becomes final. Otherwise an overloaded ledger would admit the most when it can process the least, and
 * delay all senders until it recovers.
 *
 * <p>Thread-safe. The {@code ledger} thread updates the throughput, and submitting threads query it.
 */
public final class LoadShedder {
    /** Queue size that is always allowed, so that an idle ledger rejects nothing. */
    static final int MIN_QUEUE_SIZE = 256;

    /** Queue size allowed during a burst, and while nothing becomes final. */
    static final int BURST_QUEUE_SIZE = 1_024;

    private static final double MAX_WAIT_SECONDS = 0.15;
    private static final int MAX_WAIT_BLOCKS = 3;
    private static final int MAX_WAIT_LATENCIES = 4;
    private static final double MAX_SCALED_WAIT_SECONDS = 1;
    private static final long MAX_BURST_NANOS = 500_000_000L;
    private static final long BURST_COOLDOWN_NANOS = 1_000_000_000L;
    private static final double RATE_WINDOW_SECONDS = 1;

    /** A throughput sample. Replaced atomically, so that readers see consistent values. */
    private record Rate(long atNanos, double perSecond, double waitSeconds) {
        double maxQueueSize() {
            return perSecond * waitSeconds;
        }
    }

    private final LongSupplier nanoTime;
    private final IntSupplier blockIntervalMillis;
    private final BaseLatency baseLatency;
    private volatile Rate rate;
    private volatile long lastOverloadedAt; // both are written by any caller; at worst a burst starts slightly late
    private volatile long burstStartedAt;

    /** Takes the node's clock and the engine's {@link org.tallystick.spi.consensus.ConsensusEngine#blockIntervalMillis}. */
    public LoadShedder(LongSupplier nanoTime, IntSupplier blockIntervalMillis) {
        this.nanoTime = nanoTime;
        this.blockIntervalMillis = blockIntervalMillis;
        this.baseLatency = new BaseLatency(nanoTime);
        long now = nanoTime.getAsLong();
        this.rate = new Rate(now - (long) (2e9 * RATE_WINDOW_SECONDS), 0, 0); // no recent throughput
        this.lastOverloadedAt = now - 2 * BURST_COOLDOWN_NANOS;
        this.burstStartedAt = lastOverloadedAt;
    }

    /** Updates the throughput after a commit. */
    public void onFinalized(int transactions) {
        Rate before = rate;
        long now = nanoTime.getAsLong();
        double seconds = Math.max(1e-3, (now - before.atNanos) / 1e9);
        double weight = Math.min(1, seconds / RATE_WINDOW_SECONDS);
        double perSecond = before.perSecond + weight * (transactions / seconds - before.perSecond);
        rate = new Rate(now, perSecond, allowedWaitSeconds());
    }

    private double allowedWaitSeconds() {
        double fixed = MAX_WAIT_SECONDS + MAX_WAIT_BLOCKS * blockIntervalMillis.getAsInt() / 1e3;
        return Math.max(fixed, Math.min(MAX_SCALED_WAIT_SECONDS, MAX_WAIT_LATENCIES * (baseLatency.nanos() / 1e9)));
    }

    /**
     * Offers a transaction that is new to the mempool and ready as a latency sample.
     *
     * @param pending supplies the number of ready transactions that are not final yet
     */
    void onAdmitted(CompletableFuture<SubmitResult> outcome, IntSupplier pending) {
        baseLatency.sample(outcome, () -> pending.getAsInt() >= MIN_QUEUE_SIZE);
    }

    /** Whether a transaction would wait too long at this queue depth. */
    boolean isOverloaded(int waiting) {
        Rate recent = rate;
        if (waiting < MIN_QUEUE_SIZE || waiting <= recent.maxQueueSize()) {
            return false;
        }
        long now = nanoTime.getAsLong();
        if (now - lastOverloadedAt > BURST_COOLDOWN_NANOS) {
            burstStartedAt = now;
        }
        lastOverloadedAt = now;
        boolean isProgressing = (now - recent.atNanos) / 1e9 < RATE_WINDOW_SECONDS;
        return waiting >= BURST_QUEUE_SIZE || (isProgressing && now - burstStartedAt > MAX_BURST_NANOS);
    }
}
