package org.tallystick.internal.node.block;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.AccountId;

/**
 * Fair scheduler for block space: the next transaction always comes from the payer with the lowest usage. Usage is the largest
 * fraction that a payer has consumed of any block limit (dominant resource fairness, Ghodsi et al., NSDI 2011). Not
 * thread-safe.
 */
final class BlockSpaceScheduler {
    /** Amounts of each resource that is limited per block. */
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

        double dominantShareOf(Resources limit) {
            double ofCapacity = Math.max((double) transactions / limit.transactions, (double) bytes / limit.bytes);
            double ofWork = Math.max((double) units / limit.units, (double) steps / limit.steps);
            return Math.max(Math.max(ofCapacity, ofWork), (double) nanos / limit.nanos);
        }
    }

    /**
     * An account that has paid for this fraction of a block's steps waits for the next block. A payer's accounts take turns, so
     * one with expensive calls would otherwise fill the block after a few calls of each other account.
     * {@code ExecutionFloodTest.aBurstPassesAColleagueWhoseCallsExhaustTheirSteps} fails without it.
     */
    private static final double MAX_STEPS_OF_ACCOUNT = 0.25;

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

    private final PriorityQueue<Share> queue = new PriorityQueue<>(
            Comparator.<Share>comparingDouble(share -> share.part).thenComparingInt(share -> share.position));
    private final Resources limit;
    private final double maxLead;
    private final Map<AccountId, Long> stepsByAccount = new HashMap<>(); // a sponsored call counts for its sponsor
    private Share current;
    private AccountId currentAccount;
    private double largestFinished;
    private boolean hasTransaction;

    /**
     * @param byPayer each payer's transactions in order; ties in usage go to the earlier payer
     * @param maxLead the fraction of the block by which the last remaining payer may exceed any other
     */
    BlockSpaceScheduler(List<List<EncodedTransaction>> byPayer, Resources limit, double maxLead) {
        this.limit = limit;
        this.maxLead = maxLead;
        for (List<EncodedTransaction> transactions : byPayer) {
            queue.add(new Share(queue.size(), transactions.iterator()));
        }
    }

    /** Returns the next transaction to try, or null if the block is complete. */
    EncodedTransaction next() {
        if (current != null) {
            queue.add(current);
        }
        for (current = queue.poll(); current != null; current = queue.poll()) {
            EncodedTransaction next = nextOf(current);
            if (next != null) {
                boolean tooFarAhead = hasTransaction && queue.isEmpty() && current.part >= largestFinished + maxLead;
                return tooFarAhead ? null : next;
            }
            largestFinished = Math.max(largestFinished, current.part);
        }
        return null;
    }

    private EncodedTransaction nextOf(Share share) {
        while (share.waiting.hasNext()) {
            EncodedTransaction next = share.waiting.next();
            currentAccount = next.transaction().body().feePayer();
            Long steps = stepsByAccount.get(currentAccount);
            if (steps == null || steps < MAX_STEPS_OF_ACCOUNT * limit.steps()) {
                return next;
            }
        }
        return null;
    }

    /** Charges the payer of the transaction last returned by {@link #next}. */
    void charge(Resources used) {
        hasTransaction |= used.transactions() > 0;
        if (used.steps() > 0) {
            stepsByAccount.merge(currentAccount, used.steps(), Long::sum);
        }
        current.used = current.used.plus(used);
        current.part = current.used.dominantShareOf(limit);
    }

    /** Excludes the payer of the last transaction from the rest of this block. */
    void skipPayer() {
        current = null;
    }
}
