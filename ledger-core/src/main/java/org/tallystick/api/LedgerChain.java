package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/**
 * The final blocks of a node and the transactions in them; see {@link Ledger#chain()}. All methods may be called from any
 * thread, and none blocks. After the node is closed, futures fail with {@link LedgerClosedException}.
 */
public interface LedgerChain {
    /** The height of the first block that this node keeps; above 0 after pruning or a snapshot sync. */
    long firstKept();

    /** The final block at a height, or empty when there is none yet. */
    CompletableFuture<Optional<FinalBlock>> block(long height);

    /** The final block with a hash, or empty when this node has none. */
    CompletableFuture<Optional<FinalBlock>> block(Hash hash);

    /**
     * The hash of the final block at a height, also of a pruned one. Compare it with the hash that was stored beside a height
     * before trusting that height: a restore or a recovery can lose blocks.
     *
     * @return empty above the head, and for old blocks that this node skipped with a snapshot
     */
    CompletableFuture<Optional<Hash>> blockHash(long height);

    /**
     * The path (RFC 6962) from the hash of a block, also of a pruned one, to the history root in the header of a later block.
     *
     * @param size the height of that later block, which is the number of blocks in its history
     * @return empty when the later block is not final here, and when this node skipped a part of the path with a snapshot
     * @throws IllegalArgumentException unless {@code 0 <= height < size}
     */
    CompletableFuture<Optional<List<Hash>>> historyPath(long height, long size);

    /** A transaction in a final block, or empty. */
    CompletableFuture<Optional<SignedTransaction>> transaction(Hash transactionId);

    /** The status of a transaction on this node. Use it to resolve an indeterminate outcome. */
    CompletableFuture<TransactionStatus> status(Hash transactionId);

    /**
     * Delivers every final block from a height on, each once and in order. See {@link BlockListener} for threads. To resume
     * after blocks that have been processed, use {@link #subscribe(FinalEvent.Position, BlockListener)}.
     *
     * @param fromHeight at least 0
     * @throws BlocksNotKeptException when this node does not keep that block; names the first height that it keeps
     */
    default Subscription subscribe(long fromHeight, BlockListener listener) {
        return subscribe(FinalEvent.Position.startOf(fromHeight), listener);
    }

    /**
     * Delivers every final block from a position on, provided that the position's block is in this node's chain. If the node
     * has another block there, the subscription ends with {@link HistoryMismatchException} and delivers nothing. While the
     * node has no block there yet, it waits. The node's health names both cases until the subscription is closed.
     *
     * @param from such as {@link FinalEvent.Position#after} the last block that was processed
     * @throws BlocksNotKeptException when this node does not keep the first block to deliver
     */
    Subscription subscribe(FinalEvent.Position from, BlockListener listener);
}
