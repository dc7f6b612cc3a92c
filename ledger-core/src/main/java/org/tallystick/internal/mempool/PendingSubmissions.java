package org.tallystick.internal.mempool;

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
 * The submissions that wait for an outcome, and for a while the reasons of dropped ones. Bounded. Safe for use by several
 * threads.
 */
public final class PendingSubmissions {
    private static final int MAX_WAITING = 100_000;
    private static final int REMEMBERED = 20_000;

    /** Submissions of one transaction. Repeating a parked one costs nothing, and must not fill the memory. */
    private static final int MAX_COPIES = 1_000;

    /** The same while {@link #MAX_WAITING} submissions wait in all. */
    private static final int FEW_COPIES = 4;

    /** What the node's own reserved calls have beyond each bound, since clients can reach those. */
    private static final int SPARE = 256;

    private record Waiting(long validUntil, List<CompletableFuture<SubmitResult>> futures) {}

    private final Map<Hash, Waiting> waiting = new LinkedHashMap<>(); // guarded by this
    private final Map<Hash, String> dropped = new LinkedHashMap<>(); // guarded by this; why, the oldest first
    private int waiters; // guarded by this

    /** Adds a waiter; false when there are too many. */
    synchronized boolean add(Hash id, long validUntil, CompletableFuture<SubmitResult> future, boolean isOwnReserved) {
        int spare = isOwnReserved ? SPARE : 0;
        Waiting known = waiting.get(id);
        if (known == null && waiting.size() >= MAX_WAITING + spare) {
            return false;
        } else if (known == null) {
            known = new Waiting(validUntil, new ArrayList<>(1));
            waiting.put(id, known);
        } else if (known.futures().size() >= (waiters < MAX_WAITING ? MAX_COPIES : FEW_COPIES) + spare) {
            return false;
        }
        known.futures().add(future);
        waiters++;
        return true;
    }

    /** Answers the submissions of a transaction that the mempool has let go. */
    public void drop(Mempool.Dropped gone) {
        Hash id = gone.transaction().id();
        if (gone.forGood()) {
            drop(id, gone.reason());
        } else {
            complete(id, new SubmitResult.Indeterminate(id, gone.reason()));
        }
    }

    public void complete(Receipt receipt) {
        complete(receipt.transactionId(), new SubmitResult.Final(receipt));
    }

    /** A transaction can never become final. */
    public void drop(Hash id, String reason) {
        synchronized (this) {
            dropped.put(id, reason);
            if (dropped.size() > REMEMBERED) {
                dropped.remove(dropped.keySet().iterator().next());
            }
        }
        complete(id, new SubmitResult.Dropped(id, reason));
    }

    /** Completes all submissions of a transaction. */
    public void complete(Hash id, SubmitResult result) {
        Waiting ended;
        synchronized (this) {
            ended = waiting.remove(id);
            waiters -= ended == null ? 0 : ended.futures().size();
        }
        if (ended != null) {
            ended.futures().forEach(future -> future.complete(result));
        }
    }

    /** Answers one waiter only: what was wrong with its copy says nothing of a copy that was accepted before. */
    void reject(Hash id, CompletableFuture<SubmitResult> future, SubmitResult result) {
        synchronized (this) {
            Waiting all = waiting.get(id);
            if (all == null || !all.futures().removeIf(waiter -> waiter == future)) {
                return; // it has its answer
            }
            waiters--;
            if (all.futures().isEmpty()) {
                waiting.remove(id);
            }
        }
        future.complete(result);
    }

    /** Answers those whose transaction's time has passed without a block to show for it. */
    public void expire(long now) {
        List<Hash> late;
        synchronized (this) {
            late = waiting.entrySet().stream()
                    .filter(entry -> entry.getValue().validUntil() < now)
                    .map(Map.Entry::getKey)
                    .toList();
        }
        for (Hash id : late) {
            complete(
                    id,
                    new SubmitResult.Indeterminate(
                            id, "it has expired, but this node knows no final block after that time"));
        }
    }

    /** Why a transaction was dropped, if it was, not long ago. */
    public synchronized Optional<String> droppedBecause(Hash id) {
        return Optional.ofNullable(dropped.get(id));
    }

    synchronized int size() {
        return waiting.size();
    }

    public synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }
}
