package org.tallystick.internal.node.mempool;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.SubmitResult;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/**
 * Bounded registry of the futures of submissions that await an outcome, by transaction id. Each completes once: with a receipt,
 * a rejection, a drop, or as indeterminate if another node may still include the transaction. The reasons for recent drops are
 * cached for later queries.
 *
 * <p>Thread-safe. Futures complete outside the lock, on the thread that reports the outcome; for a receipt, the {@code ledger}
 * thread.
 */
public final class PendingSubmissions {
    private static final int MAX_WAITING = 100_000;
    private static final int MAX_DROP_REASONS = 20_000;

    /** Maximum submissions per transaction. Resubmitting a parked transaction is free, and must not exhaust memory. */
    private static final int MAX_COPIES = 1_000;

    /** Maximum submissions per transaction once {@link #MAX_WAITING} is reached. */
    private static final int MAX_COPIES_WHEN_FULL = 4;

    /** Headroom above each limit for the node's own reserved calls, since clients can reach the limits. */
    private static final int RESERVED_HEADROOM = 256;

    private record Waiting(long validUntil, List<CompletableFuture<SubmitResult>> futures) {}

    private final Map<Hash, Waiting> waiting = new LinkedHashMap<>(); // guarded by this
    private final Map<Hash, String> dropped = new LinkedHashMap<>(); // guarded by this; reasons, oldest first
    private int waiters; // guarded by this

    /** Adds a waiter; false when there are too many. */
    synchronized boolean add(Hash id, long validUntil, CompletableFuture<SubmitResult> future, boolean isOwnReserved) {
        int headroom = isOwnReserved ? RESERVED_HEADROOM : 0;
        Waiting known = waiting.get(id);
        if (known == null && waiting.size() >= MAX_WAITING + headroom) {
            return false;
        } else if (known == null) {
            known = new Waiting(validUntil, new ArrayList<>(1));
            waiting.put(id, known);
        } else if (known.futures().size() >= (waiters < MAX_WAITING ? MAX_COPIES : MAX_COPIES_WHEN_FULL) + headroom) {
            return false;
        }
        known.futures().add(future);
        waiters++;
        return true;
    }

    /** Completes the submissions of a transaction that the mempool has dropped. */
    public void drop(Mempool.Dropped removed) {
        Hash id = removed.transaction().id();
        if (removed.isPermanent()) {
            drop(id, removed.reason());
        } else {
            complete(id, new SubmitResult.Indeterminate(id, removed.reason()));
        }
    }

    /** Completes the submissions of a final transaction. */
    public void complete(Receipt receipt) {
        complete(receipt.transactionId(), new SubmitResult.Final(receipt));
    }

    /** Completes the submissions of a transaction that can never become final. */
    public void drop(Hash id, String reason) {
        synchronized (this) {
            dropped.put(id, reason);
            if (dropped.size() > MAX_DROP_REASONS) {
                dropped.remove(dropped.keySet().iterator().next());
            }
        }
        complete(id, new SubmitResult.Dropped(id, reason));
    }

    /** Completes all submissions of a transaction. */
    public void complete(Hash id, SubmitResult result) {
        Waiting completed;
        synchronized (this) {
            completed = waiting.remove(id);
            waiters -= completed == null ? 0 : completed.futures().size();
        }
        if (completed != null) {
            completed.futures().forEach(future -> future.complete(result));
        }
    }

    /** Completes a single waiter: the rejection of its copy does not affect a previously accepted copy. */
    void reject(Hash id, CompletableFuture<SubmitResult> future, SubmitResult result) {
        synchronized (this) {
            Waiting all = waiting.get(id);
            if (all == null || !all.futures().removeIf(waiter -> waiter == future)) {
                return; // already completed
            }
            waiters--;
            if (all.futures().isEmpty()) {
                waiting.remove(id);
            }
        }
        future.complete(result);
    }

    /** Completes the submissions whose transactions have expired without a final block that proves it, adding the cause if known. */
    public void expire(long now, Optional<String> cause) {
        abandonExpiringBefore(
                now,
                "it has expired, but this node knows no final block after that time"
                        + cause.map(text -> ". " + text).orElse(""));
    }

    /** Completes all submissions as indeterminate. Their transactions stay in the mempool. */
    public void abandonAll(String reason) {
        abandonExpiringBefore(Long.MAX_VALUE, reason);
    }

    private void abandonExpiringBefore(long time, String reason) {
        List<Hash> expired = new ArrayList<>();
        synchronized (this) {
            for (Map.Entry<Hash, Waiting> entry : waiting.entrySet()) {
                if (entry.getValue().validUntil() < time) {
                    expired.add(entry.getKey());
                }
            }
        }
        for (Hash id : expired) {
            complete(id, new SubmitResult.Indeterminate(id, reason));
        }
    }

    /** Returns the reason if the transaction was dropped recently. */
    public synchronized Optional<String> dropReason(Hash id) {
        return Optional.ofNullable(dropped.get(id));
    }

    synchronized int size() {
        return waiting.size();
    }

    public synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }
}
