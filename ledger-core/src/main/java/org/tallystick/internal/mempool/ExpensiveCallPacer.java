package org.tallystick.internal.mempool;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.Receipt;

/**
 * Shares time between the senders of expensive calls and all other senders. A call cannot be preempted, so fairness within a
 * block is not enough: with one expensive call in each block, every cheap call would wait for one.
 *
 * <p>After a block with a repeated expensive call, the mempool therefore defers all such senders for as long as those calls
 * took to build and validate. It does so only while other senders are active. A client that waits for each receipt is briefly
 * idle between its calls, so its next call is anticipated (Iyer and Druschel, SOSP 2001). Thread-safe.
 */
public final class ExpensiveCallPacer {
    /** A call is expensive from this many resource units: a million steps, or about 2 ms. */
    static final long MIN_EXPENSIVE_UNITS = 50_000;

    static final Duration ANTICIPATION = Duration.ofMillis(30);
    static final Duration MAX_DEFERRAL = Duration.ofMillis(500);
    /** How long a sender is remembered after its last expensive call. No series of deferrals delays it for much longer. */
    static final Duration RETENTION = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_SENDERS = 4_096;

    private final Mempool mempool;
    private final LongSupplier nanoTime;
    private final BiConsumer<Duration, Runnable> scheduler;
    private final Runnable onChanged;
    // All guarded by this.
    private final Map<AccountId, Long> lastExpensiveCall = new HashMap<>();
    private Set<AccountId> deferred = Set.of();
    private long deferredUntil;
    private long anticipatedUntil;

    /**
     * Creates a pacer that defers nothing yet.
     *
     * @param scheduler runs a task after a delay
     * @param onChanged called when the number of proposable transactions may have changed
     */
    public ExpensiveCallPacer(
            Mempool mempool, LongSupplier nanoTime, BiConsumer<Duration, Runnable> scheduler, Runnable onChanged) {
        this.mempool = mempool;
        this.nanoTime = nanoTime;
        this.scheduler = scheduler;
        this.onChanged = onChanged;
        this.anticipatedUntil = nanoTime.getAsLong();
    }

    /**
     * Records a block that has just been executed.
     *
     * @param isOwnProposal whether the other validators have yet to execute it, so that their deferral starts later
     */
    public void record(
            List<EncodedTransaction> transactions, List<Receipt> receipts, Duration time, boolean isOwnProposal) {
        double share = classify(transactions, receipts);
        long nanos = (long) (share * time.toNanos());
        if (nanos > 0 && tryToDefer(Math.min(MAX_DEFERRAL.toNanos(), (isOwnProposal ? 3 : 2) * nanos))) {
            onChanged.run();
        }
    }

    /** Notes which senders are active, and returns the fraction of the units that repeated expensive calls used. */
    private synchronized double classify(List<EncodedTransaction> transactions, List<Receipt> receipts) {
        long now = nanoTime.getAsLong();
        lastExpensiveCall.values().removeIf(time -> now - time > RETENTION.toNanos());
        long units = 0;
        long repeatedUnits = 0;
        for (int i = 0; i < receipts.size(); i++) {
            AccountId sender = transactions.get(i).transaction().body().sender();
            boolean isKnown = !lastExpensiveCall.isEmpty() && lastExpensiveCall.containsKey(sender);
            long used = receipts.get(i).resourcesUsed();
            units += used;
            if (used >= MIN_EXPENSIVE_UNITS && (isKnown || lastExpensiveCall.size() < MAX_SENDERS)) {
                lastExpensiveCall.put(sender, now);
                repeatedUnits += isKnown ? used : 0;
            } else if (!isKnown) {
                anticipatedUntil = now + ANTICIPATION.toNanos();
            }
        }
        return (double) repeatedUnits / Math.max(1, units);
    }

    private synchronized boolean tryToDefer(long nanos) {
        boolean isPolling = !deferred.isEmpty();
        deferredUntil = nanoTime.getAsLong() + nanos;
        deferred = Set.copyOf(lastExpensiveCall.keySet());
        if (isPolling) {
            mempool.setDeferred(deferred);
        }
        return isPolling || tryToContinue();
    }

    private synchronized boolean tryToContinue() {
        long now = nanoTime.getAsLong();
        if (mempool.proposableExcept(deferred) > 0) {
            anticipatedUntil = now + ANTICIPATION.toNanos();
        }
        long left = Math.min(deferredUntil - now, anticipatedUntil - now);
        if (left > 0) {
            scheduler.accept(Duration.ofNanos(Math.min(left, POLL_INTERVAL.toNanos())), this::poll);
        } else {
            deferred = Set.of();
        }
        mempool.setDeferred(deferred);
        return left > 0;
    }

    private void poll() {
        if (!tryToContinue()) {
            onChanged.run();
        }
    }
}
