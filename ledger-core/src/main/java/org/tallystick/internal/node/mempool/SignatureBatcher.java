package org.tallystick.internal.node.mempool;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.api.Rejection;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.TransactionDecoder;
import org.tallystick.model.Hash;
import org.tallystick.support.internal.FairQueue;

/**
 * Verifies signatures in batches on the worker threads, since a single verification costs twice as much (natural batching).
 *
 * <ul>
 *   <li>A free worker takes its share of the queue as one batch, and never waits for a batch to fill.
 *   <li>Another worker joins only when each has enough for a batch. Workers yield to other tasks between batches.
 *   <li>The application and the peers are served alternately, and the sources of each round-robin, so a flood delays only its
 *       own source.
 * </ul>
 *
 * <p>Thread-safe. The {@link VerificationQueue} bounds the number of entries.
 */
final class SignatureBatcher {
    private static final int MAX_BATCH_SIZE = 64;

    /** Smaller backlogs are left to the active workers. */
    private static final int MIN_BATCH_PER_WORKER = 16;

    private final Executor workers;
    private final int parallelism;
    private final TransactionValidator validator;
    // Each queue is guarded by itself.
    private final FairQueue<Object, Entry> priorityQueue = new FairQueue<>();
    private final FairQueue<Object, Entry> localQueue = new FairQueue<>();
    private final FairQueue<Object, Entry> remoteQueue = new FairQueue<>();

    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger activeWorkers = new AtomicInteger();

    /** A queued transaction. Its methods are called at most once each, in this order, on a worker thread. */
    interface Entry {
        /** Runs the cheap checks; empty if they settle the outcome. The decoder is valid only during this call. */
        Optional<EncodedTransaction> open(TransactionDecoder decoder);

        /** The contract cannot decode the call, so the signatures are not verified. */
        default void onBadCall(EncodedTransaction transaction, Rejection rejection) {}

        /** Receives the result of signature verification. */
        void onVerified(EncodedTransaction transaction, boolean valid);

        /** Always called last, regardless of the outcome. */
        default void close() {}
    }

    SignatureBatcher(Executor workers, int parallelism, TransactionValidator validator) {
        this.workers = workers;
        this.parallelism = parallelism;
        this.validator = validator;
    }

    /** Enqueues with top priority. Only for transactions that unauthenticated clients cannot send. */
    void addFirst(Object source, Entry entry) {
        add(priorityQueue, source, entry);
    }

    void addLocal(Object source, Entry entry) {
        add(localQueue, source, entry);
    }

    void addRemote(Object source, Entry entry) {
        add(remoteQueue, source, entry);
    }

    private void add(FairQueue<Object, Entry> queue, Object source, Entry entry) {
        synchronized (queue) {
            queue.add(source, entry);
        }
        waiting.incrementAndGet();
        startWorkerIfNeeded();
    }

    /** Returns only if a worker is active. Each worker rechecks the queue when it finishes, so no entry is stranded. */
    private void startWorkerIfNeeded() {
        int busy = activeWorkers.get();
        while (busy < usefulThreads(waiting.get())) {
            if (activeWorkers.compareAndSet(busy, busy + 1)) {
                workers.execute(this::processBatch);
                return;
            }
            busy = activeWorkers.get();
        }
    }

    private int usefulThreads(int transactions) {
        return Math.min(parallelism, Math.max(1, transactions / MIN_BATCH_PER_WORKER));
    }

    private void processBatch() {
        try {
            verify(nextBatch());
        } finally {
            activeWorkers.decrementAndGet();
            if (waiting.get() > 0) { // rechecked on exit, so that concurrently added entries are not delayed
                startWorkerIfNeeded();
            }
        }
    }

    private List<Entry> nextBatch() {
        int all = Math.max(0, waiting.get()); // briefly negative if an entry is dequeued before it is counted
        int threads = usefulThreads(all);
        int maxBatchSize = Math.min(MAX_BATCH_SIZE, (all + threads - 1) / threads);
        List<Entry> batch = new ArrayList<>(maxBatchSize);
        boolean hasPriorityEntries = true;
        while (batch.size() < maxBatchSize) {
            Entry entry = hasPriorityEntries ? poll(priorityQueue) : null;
            if (entry == null) {
                hasPriorityEntries = false;
                entry = next(batch.size() % 2 == 0);
            }
            if (entry == null) {
                break;
            }
            waiting.decrementAndGet();
            batch.add(entry);
        }
        return batch;
    }

    private Entry next(boolean localFirst) {
        Entry entry = poll(localFirst ? localQueue : remoteQueue);
        return entry != null ? entry : poll(localFirst ? remoteQueue : localQueue);
    }

    private static Entry poll(FairQueue<Object, Entry> queue) {
        synchronized (queue) {
            return queue.poll();
        }
    }

    private void verify(List<Entry> batch) {
        try {
            List<Entry> opened = new ArrayList<>(batch.size());
            List<EncodedTransaction> transactions = new ArrayList<>(batch.size());
            TransactionDecoder decoder = new TransactionDecoder();
            for (Entry entry : batch) {
                entry.open(decoder).ifPresent(transaction -> {
                    opened.add(entry);
                    transactions.add(transaction);
                });
            }
            removeBadCalls(opened, transactions);
            boolean[] valid = validator.verifySignatures(transactions);
            for (int i = 0; i < valid.length; i++) {
                opened.get(i).onVerified(transactions.get(i), valid[i]);
            }
        } finally {
            batch.forEach(Entry::close);
        }
    }

    /** Rejects the calls that application contracts cannot decode, and removes them from both parallel lists. */
    private void removeBadCalls(List<Entry> entries, List<EncodedTransaction> transactions) {
        Map<Hash, Rejection> rejections = validator.checkApplicationCalls(transactions);
        for (int i = transactions.size() - 1; i >= 0 && !rejections.isEmpty(); i--) {
            Rejection rejection = rejections.get(transactions.get(i).id());
            if (rejection != null) {
                entries.remove(i).onBadCall(transactions.remove(i), rejection);
            }
        }
    }
}
