package org.tallystick.internal.mempool;

import java.util.Collection;
import java.util.TreeMap;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.mempool.MempoolFairShares.MempoolEntry;
import org.tallystick.model.AccountId;

/** The pending transactions of one account lane, by sequence number. Tracks which are ready. Guarded by the mempool. */
final class PendingLane {
    /** Comparable, so that hash maps stay fast when a sender chooses lanes with colliding hash codes. */
    record Key(AccountId account, int lane) implements Comparable<Key> {
        // Hand-written: the generated version uses method handles, which are slow until the JVM has warmed up.
        @Override
        public boolean equals(Object other) {
            return other instanceof Key that && lane == that.lane && account.equals(that.account);
        }

        @Override
        public int hashCode() {
            return 31 * account.hashCode() + lane;
        }

        @Override
        public int compareTo(Key other) {
            int order = account.compareTo(other.account);
            return order == 0 ? Integer.compare(lane, other.lane) : order;
        }

        static Key of(EncodedTransaction transaction) {
            return new Key(
                    transaction.transaction().body().sender(),
                    transaction.transaction().body().lane());
        }
    }

    final TreeMap<Long, MempoolEntry> held = new TreeMap<>();
    long notBefore = Long.MIN_VALUE; // not reported as overdue again before this time
    private long expected;
    private long readyEnd;

    PendingLane(long expected) {
        this.expected = expected;
        this.readyEnd = expected;
    }

    /** Returns the next sequence number according to the final state. */
    long expected() {
        return expected;
    }

    /** Returns the first missing sequence number; all earlier transactions are ready for ordering. */
    long readyEnd() {
        return readyEnd;
    }

    /** Returns the transactions that could be ordered now. */
    Collection<MempoolEntry> ready() {
        return held.subMap(expected, readyEnd).values();
    }

    void put(MempoolEntry transaction) {
        held.put(transaction.sequence(), transaction);
        extend();
    }

    /** Removes a transaction that has not become final; those after it are no longer ready. */
    void remove(long sequence) {
        if (sequence >= expected && sequence < readyEnd) {
            held.subMap(sequence, readyEnd).values().forEach(late -> late.setReady(false));
            readyEnd = sequence;
        }
        held.remove(sequence);
    }

    /** Advances past a sequence number that was used in the final state, by the pending transaction or another. */
    void markUsed(long sequence) {
        notBefore = Long.MIN_VALUE;
        if (sequence > expected) {
            held.subMap(expected, sequence).values().forEach(skipped -> skipped.setReady(false));
        }
        held.remove(sequence);
        expected = Math.max(expected, sequence + 1);
        readyEnd = Math.max(readyEnd, expected);
        extend();
    }

    private void extend() {
        for (MempoolEntry next = held.get(readyEnd); next != null; next = held.get(readyEnd)) {
            next.setReady(true);
            readyEnd++;
        }
    }
}
