package org.tallystick.internal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.support.Backoff;
import org.tallystick.support.internal.Throwables;

/**
 * Submits signed transactions, and lets them wait in FIFO order while the node has no capacity.
 *
 * <ul>
 *   <li>A transient rejection puts a transaction in a queue, and later ones wait behind it. There is one queue for each account
 *       and contract, so that a flood delays neither other accounts nor its own account's governance calls.
 *   <li>An outcome frees capacity. It resumes its own queue, and the one that has waited longest.
 *   <li>A timer retries the head of each queue, since capacity can return without an outcome.
 * </ul>
 *
 * <p>Every transaction holds one of the {@link AccountLanes}, which bounds the queues. Thread-safe.
 */
final class SubmissionQueues {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(10), Duration.ofMillis(500));

    /** More than one, so that the number in flight grows again, as in TCP's slow start. */
    private static final int PERMITS_PER_OUTCOME = 2;

    /** After this many timed retries, a lane gets a queue of its own: it may wait for a predecessor that has failed. */
    private static final int MAX_BLOCKING_RETRIES = 8;

    /** @param isolatedLane present for the queue of a single lane */
    private record Key(AccountId account, ContractId contract, Optional<Integer> isolatedLane) {}

    /** A transaction without an outcome. Its mutable fields are guarded by the enclosing instance. */
    private static final class Entry {
        final SignedTransaction transaction;
        final CallDeadline deadline;
        final CompletableFuture<SubmitResult> outcome = new CompletableFuture<>();
        Key key;
        long arrival;
        int timedRetries;
        volatile Rejection lastRejection; // null if there was none
        volatile SubmitResult doubt; // the last refusal of a gateway that can still submit it; null if there was none

        Entry(SignedTransaction transaction, CallDeadline deadline) {
            this.deadline = deadline;
            this.transaction = transaction;
            this.key = new Key(body().sender(), body().contract(), Optional.empty());
        }

        Transaction body() {
            return transaction.body();
        }

        boolean hasExpired(long now) {
            return body().validUntil() <= now || deadline.hasPassed();
        }

        /** A rejection of a later attempt says nothing about an earlier one. */
        void complete(SubmitResult result) {
            outcome.complete(doubt != null && result instanceof SubmitResult.Rejected ? doubt : result);
        }
    }

    /** Exists from a rejection until its timer finds it empty. Guarded by the enclosing instance. */
    private static final class Queue {
        final Key key;
        final NavigableSet<Entry> entries = new TreeSet<>(Comparator.comparingLong(entry -> entry.arrival));
        int permits; // how many entries may be submitted now
        Rejection lastRejection;

        Queue(Key key) {
            this.key = key;
        }

        List<Entry> removeIf(Predicate<Entry> condition) {
            List<Entry> removed = entries.stream().filter(condition).toList();
            removed.forEach(entries::remove);
            return removed;
        }
    }

    private final SigningBackend backend;
    private final RetryDelays retryDelays;

    // All guarded by this.
    private final Map<Key, Queue> queues = new HashMap<>();

    /** The queues that any outcome may resume, longest waiting first. Once resumed, a queue returns when its timer fires. */
    private final Set<Queue> resumable = new LinkedHashSet<>();

    private long arrivals;

    SubmissionQueues(SigningBackend backend, RetryDelays retryDelays) {
        this.backend = backend;
        this.retryDelays = retryDelays;
    }

    /** Completes with the outcome. That is a transient refusal only if waiting cannot help, or the transaction has expired. */
    CompletableFuture<SubmitResult> submit(SignedTransaction transaction) {
        Entry entry = new Entry(
                transaction,
                CallDeadline.between(
                        retryDelays.runtime(), backend.now(), transaction.body().validUntil()));
        synchronized (this) {
            entry.arrival = arrivals++;
            Queue queue = queues.get(entry.key);
            if (queue != null && !queue.entries.isEmpty()) {
                queue.entries.add(entry);
                return entry.outcome.copy();
            }
        }
        send(entry);
        return entry.outcome.copy(); // wraps a failure, like any dependent stage
    }

    /** A result that is known at once resumes nothing: it has freed no capacity, and would recurse. */
    private void send(Entry entry) {
        CompletableFuture<SubmitResult> submitted = submitOnce(entry.transaction);
        boolean wasPending = !submitted.isDone();
        var unused = submitted.whenComplete((result, fault) -> {
            try {
                if (fault == null && isWorthWaiting(entry, result)) {
                    if (result instanceof SubmitResult.Indeterminate) {
                        entry.doubt = result;
                    }
                    entry.lastRejection = result.refusal().orElseThrow();
                    requeue(entry, entry.lastRejection);
                    return;
                }
                onOutcome(entry, wasPending).forEach(this::drain); // before the caller can submit its next call
                if (fault == null) {
                    entry.complete(result);
                } else if (entry.doubt != null) {
                    entry.outcome.complete(entry.doubt);
                } else if (entry.lastRejection != null && Throwables.unwrap(fault) instanceof LedgerClosedException) {
                    entry.complete(new SubmitResult.Rejected(entry.lastRejection)); // like those that still wait
                } else {
                    entry.outcome.completeExceptionally(fault);
                }
            } catch (RuntimeException | Error e) {
                entry.outcome.completeExceptionally(e);
            }
        });
    }

    private CompletableFuture<SubmitResult> submitOnce(SignedTransaction transaction) {
        try {
            return backend.submit(transaction);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A failed node never recovers, so the caller should fail over immediately. */
    private boolean isWorthWaiting(Entry entry, SubmitResult result) {
        Rejection rejection = result.refusal().orElse(null);
        if (rejection == null) {
            return false;
        }
        Rejection.Reason reason = rejection.reason();
        return rejection.isTransient()
                && reason != Rejection.Reason.SEQUENCE_TAKEN
                && !entry.hasExpired(backend.now())
                && !(reason == Rejection.Reason.NOT_RUNNING && backend.hasFailed());
    }

    /** Returns a rejected transaction to its place in the order of arrival. */
    private void requeue(Entry entry, Rejection rejection) {
        Queue queue;
        boolean isNew;
        int timedRetries;
        synchronized (this) {
            timedRetries = entry.timedRetries;
            List<Entry> moved = timedRetries >= MAX_BLOCKING_RETRIES ? isolateLane(entry) : List.of(entry);
            isNew = !queues.containsKey(entry.key);
            queue = queues.computeIfAbsent(entry.key, Queue::new);
            queue.entries.addAll(moved);
            queue.permits = 0;
            queue.lastRejection = rejection;
            if (isNew) {
                resumable.add(queue);
            }
        }
        if (isNew) {
            startTimer(queue, timedRetries);
        }
    }

    /** Gives an entry, and those that wait in its lane, the key of that lane. Returns them all. */
    private List<Entry> isolateLane(Entry entry) {
        int lane = entry.body().lane();
        List<Entry> ofLane = new ArrayList<>(List.of(entry));
        Queue shared = queues.get(entry.key);
        if (shared != null && entry.key.isolatedLane().isEmpty()) {
            ofLane.addAll(shared.removeIf(other -> other.body().lane() == lane));
        }
        Key isolated = new Key(entry.key.account(), entry.key.contract(), Optional.of(lane));
        ofLane.forEach(other -> other.key = isolated);
        return ofLane;
    }

    /** Grants permits, and returns the queues to drain. */
    private synchronized List<Queue> onOutcome(Entry entry, boolean wasPending) {
        if (queues.isEmpty()) {
            return List.of();
        }
        List<Queue> resumed = new ArrayList<>(2);
        Queue own = queues.get(entry.key);
        while (wasPending && resumed.isEmpty() && !resumable.isEmpty()) {
            Queue longestWaiting = resumable.iterator().next();
            resumable.remove(longestWaiting);
            if (longestWaiting != own && !longestWaiting.entries.isEmpty()) {
                longestWaiting.permits++;
                resumed.add(longestWaiting);
            }
        }
        if (own != null && !own.entries.isEmpty()) {
            own.permits += PERMITS_PER_OUTCOME;
            resumed.add(own);
        }
        return wasPending ? resumed : List.of();
    }

    private void drain(Queue queue) {
        for (Entry next = poll(queue); next != null; next = poll(queue)) {
            send(next);
        }
    }

    private synchronized Entry poll(Queue queue) {
        if (queue.permits == 0 || queue.entries.isEmpty()) {
            return null;
        }
        queue.permits--;
        return queue.entries.pollFirst();
    }

    private void startTimer(Queue queue, int timedRetries) {
        var unused = retryDelays.after(BACKOFF.delay(timedRetries + 1)).thenAccept(isOpen -> onTimer(queue, isOpen));
    }

    /** Retries the head of a queue. Ends the transactions that have expired, or all if the ledger has closed. */
    private void onTimer(Queue queue, boolean isOpen) {
        long now = backend.now();
        List<Entry> ended;
        Rejection lastRejection;
        int timedRetries = 0;
        synchronized (this) {
            ended = queue.removeIf(entry -> !isOpen || entry.hasExpired(now));
            lastRejection = queue.lastRejection;
            if (queue.entries.isEmpty()) {
                queues.remove(queue.key);
                resumable.remove(queue);
            } else {
                timedRetries = ++queue.entries.first().timedRetries;
                queue.permits = Math.max(1, queue.permits);
                resumable.add(queue);
            }
        }
        if (timedRetries > 0) {
            startTimer(queue, timedRetries);
            drain(queue);
        }
        ended.forEach(entry -> entry.complete(new SubmitResult.Rejected(lastRejection)));
    }
}
