package org.tallystick.internal.block;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.tallystick.internal.codec.EncodedTransaction;

/**
 * Divides one block among payers: the next transaction is always that of the payer which has used the least. Use is the
 * largest part that a payer has taken of any limit of the block (dominant resource fairness, Ghodsi et al., NSDI 2011).
 * For one thread.
 */
final class BlockShares {
    /** Amounts of all that a block has a limit for. */
    record Resources(long transactions, long bytes, long units, long steps, long nanos) {
        static final Resources NONE = new Resources(0, 0, 0, 0, 0);

        Resources plus(Resources more) {
            return new Resources(
                    transactions + more.transactions,
                    bytes + more.bytes,
                    units + more.units,
                    steps + more.steps,
                    nanos + more.nanos);
        }

        double largestPartOf(Resources limit) {
            double ofRoom = Math.max((double) transactions / limit.transactions, (double) bytes / limit.bytes);
            double ofWork = Math.max((double) units / limit.units, (double) steps / limit.steps);
            return Math.max(Math.max(ofRoom, ofWork), (double) nanos / limit.nanos);
        }
    }

    private static final class Share {
        final int position;
        final Iterator<EncodedTransaction> waiting;
        Resources used = Resources.NONE;
        double part;

        Share(int position, Iterator<EncodedTransaction> waiting) {
            this.position = position;
            this.waiting = waiting;
        }
    }

    private final PriorityQueue<Share> turns = new PriorityQueue<>(
            Comparator.<Share>comparingDouble(share -> share.part).thenComparingInt(share -> share.position));
    private final Resources limit;
    private final double maxLead;
    private Share current;
    private double largestFinished;
    private boolean hasTransaction;

    /**
     * @param byPayer the transactions of each payer in their order; of payers that have used the same the earlier goes first
     * @param maxLead the part of the block that the last payer may take beyond what any other has taken
     */
    BlockShares(List<List<EncodedTransaction>> byPayer, Resources limit, double maxLead) {
        this.limit = limit;
        this.maxLead = maxLead;
        for (List<EncodedTransaction> transactions : byPayer) {
            turns.add(new Share(turns.size(), transactions.iterator()));
        }
    }

    /** The transaction to try next; null when the block should end. */
    EncodedTransaction next() {
        if (current != null) {
            turns.add(current);
        }
        for (current = turns.poll(); current != null; current = turns.poll()) {
            if (current.waiting.hasNext()) {
                boolean tooFarAhead = hasTransaction && turns.isEmpty() && current.part >= largestFinished + maxLead;
                return tooFarAhead ? null : current.waiting.next();
            }
            largestFinished = Math.max(largestFinished, current.part);
        }
        return null;
    }

    /** Charges the payer of the last transaction that {@link #next} gave. */
    void charge(Resources used) {
        hasTransaction |= used.transactions() > 0;
        current.used = current.used.plus(used);
        current.part = current.used.largestPartOf(limit);
    }

    /** Gives the payer of the last transaction no further turn in this block. */
    void skipPayer() {
        current = null;
    }
}
