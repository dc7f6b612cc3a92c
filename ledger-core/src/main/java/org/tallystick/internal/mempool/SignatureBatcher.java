package org.tallystick.internal.mempool;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.TransactionDecoder;

/**
 * Queues transactions for threads that check their signatures in batches. A thread that is free takes its share of all that
 * wait and checks them together, which costs less; none ever waits for company. Further threads join only when each has
 * enough for a batch of its own, as signatures one by one cost twice as much. Between two batches other work of the threads
 * has its turn. Callers bound how much waits. The application and the peers take turns, and so do the sources within
 * each, so that one which floods holds up no other.
 */
final class SignatureBatcher {
    private static final int MAX_CONCURRENT = 64;

    /** Fewer are left to the threads that are at it already. */
    private static final int ENOUGH_FOR_ANOTHER = 16;

    private final Executor workers;
    private final int parallelism;
    private final TransactionValidator checks;
    private final Turns first = new Turns();
    private final Turns own = new Turns();
    private final Turns foreign = new Turns();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger takers = new AtomicInteger();

    /** A transaction that waits. Its methods are called once, in this order, on one of the threads. */
    interface Entry {
        /** Looks at everything that costs little; empty when that has decided. The decoder is for this call. */
        Optional<EncodedTransaction> open(TransactionDecoder decoder);

        /** Hears whether the signatures of what was opened are good. */
        void judged(EncodedTransaction transaction, boolean good);

        /** The end, whatever happened before. */
        void close();
    }

    /** A queue for each source, served in turns. */
    private static final class Turns {
        private record Line(Object source, Queue<Entry> entries) {}

        private final Map<Object, Line> bySource = new HashMap<>();
        private final Queue<Line> order = new ArrayDeque<>();

        synchronized void add(Object source, Entry entry) {
            Line line = bySource.computeIfAbsent(source, none -> new Line(source, new ArrayDeque<>()));
            if (line.entries().isEmpty()) {
                order.add(line);
            }
            line.entries().add(entry);
        }

        synchronized Entry poll() {
            Line line = order.poll();
            if (line == null) {
                return null;
            }
            Entry entry = line.entries().remove();
            if (line.entries().isEmpty()) {
                bySource.remove(line.source());
            } else {
                order.add(line);
            }
            return entry;
        }
    }

    SignatureBatcher(Executor workers, int parallelism, TransactionValidator checks) {
        this.workers = workers;
        this.parallelism = parallelism;
        this.checks = checks;
    }

    /** Goes before all others. Only for what no stranger can send. */
    void addFirst(Object source, Entry entry) {
        add(first, source, entry);
    }

    void addOwn(Object source, Entry entry) {
        add(own, source, entry);
    }

    void addForeign(Object source, Entry entry) {
        add(foreign, source, entry);
    }

    private void add(Turns turns, Object source, Entry entry) {
        turns.add(source, entry);
        waiting.incrementAndGet();
        callTaker();
    }

    /** Returns only while other threads take entries, each of which looks again at its end; so no entry is left. */
    private void callTaker() {
        int busy = takers.get();
        while (busy < usefulThreads(waiting.get())) {
            if (takers.compareAndSet(busy, busy + 1)) {
                workers.execute(this::take);
                return;
            }
            busy = takers.get();
        }
    }

    private int usefulThreads(int transactions) {
        return Math.min(parallelism, Math.max(1, transactions / ENOUGH_FOR_ANOTHER));
    }

    private void take() {
        try {
            check(share());
        } finally {
            takers.decrementAndGet();
            if (waiting.get() > 0) { // checked after leaving, so that entries added meanwhile need not wait
                callTaker();
            }
        }
    }

    private List<Entry> share() {
        int all =
                Math.max(0, waiting.get()); // below zero while one that was just added has been taken, but not counted
        int threads = usefulThreads(all);
        int most = Math.min(MAX_CONCURRENT, (all + threads - 1) / threads);
        List<Entry> share = new ArrayList<>(most);
        boolean mayBeFirst = true;
        while (share.size() < most) {
            Entry entry = mayBeFirst ? first.poll() : null;
            if (entry == null) {
                mayBeFirst = false;
                entry = next(share.size() % 2 == 0);
            }
            if (entry == null) {
                break;
            }
            waiting.decrementAndGet();
            share.add(entry);
        }
        return share;
    }

    private Entry next(boolean ownFirst) {
        Entry entry = (ownFirst ? own : foreign).poll();
        return entry != null ? entry : (ownFirst ? foreign : own).poll();
    }

    private void check(List<Entry> share) {
        try {
            List<Entry> opened = new ArrayList<>(share.size());
            List<EncodedTransaction> transactions = new ArrayList<>(share.size());
            TransactionDecoder decoder = new TransactionDecoder();
            for (Entry entry : share) {
                entry.open(decoder).ifPresent(transaction -> {
                    opened.add(entry);
                    transactions.add(transaction);
                });
            }
            boolean[] good = checks.signaturesGood(transactions);
            for (int i = 0; i < good.length; i++) {
                opened.get(i).judged(transactions.get(i), good[i]);
            }
        } finally {
            share.forEach(Entry::close);
        }
    }
}
