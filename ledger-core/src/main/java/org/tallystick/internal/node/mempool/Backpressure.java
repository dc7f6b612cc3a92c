package org.tallystick.internal.node.mempool;

import org.tallystick.contract.Payer;
import org.tallystick.internal.node.chain.BlockTree;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Transaction;

/**
 * Estimates how many transactions would be ordered before a submission, and asks the {@link LoadShedder} whether that is too
 * many. Other senders' transactions count only if they would come first, so a flood slows down only its source. Thread-safe.
 */
public record Backpressure(
        FinalChain chain,
        BlockTree tree,
        Mempool mempool,
        PendingSubmissions submissions,
        VerificationQueue queue,
        LoadShedder loadShedder) {
    /**
     * Returns whether a submission would wait too long. A node within its fair share of the minimum queue size rejects nothing;
     * otherwise one busy application could starve those on other nodes.
     *
     * @param source the key of its verification queue
     */
    boolean isOverloaded(Payer payer, Transaction body, Object source) {
        int validators = chain.head().epochInfo().config().validators().size();
        if (payer.isReserved() || submissions.size() < LoadShedder.MIN_QUEUE_SIZE / validators) {
            return false;
        }
        VerificationBacklog unverified = queue.localBacklog(); // not those of peers, which could block the application
        int pending = mempool.ready() + unverified.count();
        int waiting = pending - tree.transactionsInBlocks();
        if (waiting < LoadShedder.MIN_QUEUE_SIZE) {
            return false;
        }
        long ahead = Math.min(pending, mempool.ahead(payer, body, unverified.count(source)));
        return loadShedder.isOverloaded((int) (ahead * waiting / pending));
    }
}
