package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.support.Experimental;

/**
 * Read access to a node's final blocks and transactions; see {@link Ledger#chain()}. Thread-safe and non-blocking. After the
 * node is closed, futures fail with {@link LedgerClosedException}.
 */
public interface LedgerChain {
    /**
     * Returns the lowest height from which this node has every block. Pruning raises it. Snapshot sync raises it until the
     * {@linkplain Health.Cause#HISTORY_GAP gap} is filled; the blocks below the gap remain readable.
     */
    long firstRetained();

    /**
     * Returns the first height at or above the given one that a consumer need not skip. The node has that block, is fetching it
     * to fill a {@linkplain Health.Cause#HISTORY_GAP gap}, or has yet to reach it. A subscription can start there. A gap that
     * no peer serves is skipped only if no {@linkplain LedgerOperations#registerConsumer durable consumer} waits for it.
     */
    long nextAvailable(long height);

    /** Returns the final block at a height, or empty if there is none yet. */
    CompletableFuture<Optional<FinalBlock>> block(long height);

    /** Returns the final block with a hash, or empty if this node has none. */
    CompletableFuture<Optional<FinalBlock>> block(Hash hash);

    /**
     * Returns the hash of the final block at a height, even if it is pruned. To verify a stored height and hash, use a
     * {@link ChainCursor}.
     *
     * @return empty above the head, and for old blocks that this node skipped with a snapshot
     */
    CompletableFuture<Optional<Hash>> blockHash(long height);

    /**
     * Returns the Merkle path (RFC 6962) from a block's hash to the history root in a later block's header. Works for pruned
     * blocks too.
     *
     * @param size the height of that later block, which is the number of blocks in its history
     * @return empty when the later block is not final here, and when this node skipped a part of the path with a snapshot
     * @throws IllegalArgumentException unless {@code 0 <= height < size}
     */
    CompletableFuture<Optional<List<Hash>>> historyPath(long height, long size);

    /**
     * Returns the highest final block, up to a height, that may contain a transaction of a sender. The blocks above it have none.
     * To list an account's transactions, read that block, and seek again below it. The cost does not depend on the distance.
     *
     * <p>A node indexes the blocks that it executes, as part of their {@linkplain KeyHistory key history}. Every other block counts
     * as a match, also one that is pruned.
     *
     * @param maxHeight inclusive; at least 0
     * @return 0 if there is no such block, since the genesis has no transactions
     */
    @Experimental
    CompletableFuture<Long> seekSender(AccountId sender, long maxHeight);

    /** Looks up a transaction in the final blocks; empty if not found. */
    CompletableFuture<Optional<SignedTransaction>> transaction(Hash transactionId);

    /** The status of a transaction on this node. Use it to resolve an indeterminate outcome. */
    CompletableFuture<TransactionStatus> status(Hash transactionId);

    /**
     * Delivers every final block from a height onwards, once and in order. See {@link BlockListener} for threading. To resume
     * after processed blocks, use {@link #subscribe(ChainCursor, BlockListener)}.
     *
     * @param fromHeight at least 0
     * @throws BlocksPrunedException if this node does not retain that block; reports the first retained height
     */
    default Subscription subscribe(long fromHeight, BlockListener listener) {
        return subscribe(ChainCursor.startAt(fromHeight), listener);
    }

    /**
     * Delivers every final block from a position onwards, if the position's block is in this node's chain. If the node has a
     * different block at that height, the subscription fails with {@link HistoryMismatchException} and delivers nothing. If the
     * node has not reached that height, the subscription waits. Health reports both cases until the subscription is closed.
     *
     * @param from such as {@link ChainCursor#after} the last block that was processed
     * @throws BlocksPrunedException when this node does not keep the first block to deliver
     */
    Subscription subscribe(ChainCursor from, BlockListener listener);
}
