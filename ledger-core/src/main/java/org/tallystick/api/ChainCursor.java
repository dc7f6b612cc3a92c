package org.tallystick.api;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.tallystick.model.Hash;

/**
 * The last block that a consumer has processed, and the checks that it needs before it resumes after that block. Immutable.
 *
 * <p>A restore or a recovery can put different blocks at the same heights, so a height is never trusted without its hash. A
 * block's hash commits to all earlier blocks, so one comparison verifies everything that the consumer has processed.
 *
 * <p>Store the cursor atomically with the data derived from the blocks. {@linkplain #check(Ledger) Check} it before you resume,
 * and {@linkplain #advance advance} it with every block: a running node can replace its history between two reads.
 *
 * @param height of the last processed block; -1 before the genesis block
 * @param hash of that block; empty only if the consumer has processed nothing yet
 * @param chainId of the ledger, if the consumer stores it. Without it, another ledger is indistinguishable from another history.
 */
public record ChainCursor(long height, Optional<Hash> hash, Optional<Hash> chainId) {
    /** How a cursor relates to a node's chain. */
    public enum Status {
        /** The cursor is on the chain, and the next block is retained or does not exist yet. The consumer can resume. */
        RESUMABLE,

        /** The cursor is on the chain, but the next block is not {@linkplain LedgerChain#nextAvailable available}. */
        PRUNED,

        /**
         * The node has not reached the cursor's height. It may be catching up, or the ledger may have lost blocks; a check
         * at that height tells which.
         */
        AHEAD,

        /** The node does not know the hash at the cursor's height, because it skipped that block with a snapshot. */
        UNVERIFIABLE,

        /** The node has a different block at the cursor's height. The derived data includes blocks that were lost. */
        DIVERGED,

        /** The node runs another ledger. This is a configuration error, and says nothing about the derived data. */
        OTHER_LEDGER;

        /** Returns whether everything that the consumer has processed is known to be in the node's chain. */
        public boolean isOnChain() {
            return this == RESUMABLE || this == PRUNED;
        }
    }

    /** Rejects a height below -1, and a hash at height -1. */
    public ChainCursor {
        Objects.requireNonNull(chainId, "chainId");
        if (height < (hash.isPresent() ? 0 : -1)) {
            throw new IllegalArgumentException("a cursor cannot be at height " + height);
        }
    }

    /** Returns the cursor of a new consumer whose first block has this height, at least 0. Never use it to resume. */
    public static ChainCursor startAt(long firstHeight) {
        return new ChainCursor(firstHeight - 1, Optional.empty(), Optional.empty());
    }

    /** Returns the cursor after the block with this height and hash. */
    public static ChainCursor after(long height, Hash hash) {
        return new ChainCursor(height, Optional.of(hash), Optional.empty());
    }

    /** Returns the cursor after a block. */
    public static ChainCursor after(BlockRef block) {
        return after(block.height(), block.hash());
    }

    /**
     * Returns the cursor after the block that a node has at a height. Does not block.
     *
     * @return empty above the head, and for a block that the node skipped with a snapshot
     */
    public static CompletableFuture<Optional<ChainCursor>> find(Ledger ledger, long height) {
        return hashAt(ledger, ledger.head(), height).thenApply(found -> found.map(hash -> after(height, hash)));
    }

    /** Returns this cursor, valid only for the ledger with this chain id. */
    public ChainCursor inLedger(Hash id) {
        return new ChainCursor(height, hash, Optional.of(id));
    }

    /** Returns the height of the next block to process. */
    public long nextHeight() {
        return height + 1;
    }

    /** Returns false if this cursor has the chain id of another ledger. */
    public boolean belongsTo(Ledger ledger) {
        return chainId.map(id -> id.equals(ledger.chainId())).orElse(true);
    }

    /**
     * Compares this cursor with a node's chain. Does not block, and reads the store only for a cursor below the head. A cursor
     * without a hash is on every chain that has reached its height.
     *
     * @return fails like {@link LedgerChain#blockHash}
     */
    public CompletableFuture<Status> check(Ledger ledger) {
        if (!belongsTo(ledger)) {
            return CompletableFuture.completedFuture(Status.OTHER_LEDGER);
        }
        BlockRef head = ledger.head();
        CompletableFuture<Optional<Hash>> lookup =
                hash.isPresent() ? hashAt(ledger, head, height) : CompletableFuture.completedFuture(Optional.empty());
        return lookup.thenApply(found -> {
            Status status = check(head, unused -> found);
            boolean isPruned =
                    status == Status.RESUMABLE && nextHeight() < ledger.chain().nextAvailable(nextHeight());
            return isPruned ? Status.PRUNED : status;
        });
    }

    /**
     * Compares this cursor with a chain that is not behind a {@link Ledger}. Ignores the chain id and pruning.
     *
     * @param hashBelowHead returns the hash at a height, or empty if it is unknown; called at most once, on this thread
     */
    public Status check(BlockRef head, LongFunction<Optional<Hash>> hashBelowHead) {
        if (height > head.height()) {
            return Status.AHEAD;
        } else if (hash.isEmpty()) {
            return Status.RESUMABLE;
        }
        Optional<Hash> actual = height == head.height() ? Optional.of(head.hash()) : hashBelowHead.apply(height);
        if (actual.isEmpty()) {
            return Status.UNVERIFIABLE;
        }
        return actual.equals(hash) ? Status.RESUMABLE : Status.DIVERGED;
    }

    /** Compares this cursor with a head alone, without any read. A cursor with a hash below the head is unverifiable. */
    public Status check(BlockRef head) {
        return check(head, unused -> Optional.empty());
    }

    /**
     * Returns the cursor after the next block, or empty if that block is not a child of this cursor's block. The history has
     * then changed, and the block must not be processed.
     *
     * @throws IllegalArgumentException if the block is not at {@link #nextHeight()}
     */
    public Optional<ChainCursor> advance(FinalBlock next) {
        if (next.height() != nextHeight()) {
            throw new IllegalArgumentException("the next block is " + nextHeight() + ", not " + next.height());
        }
        return conflictsWith(next)
                ? Optional.empty()
                : Optional.of(new ChainCursor(next.height(), Optional.of(next.hash()), chainId));
    }

    /** Returns whether a block at this cursor's height, or the next, is in another history. False at all other heights. */
    public boolean conflictsWith(FinalBlock block) {
        return conflictsWith(
                block.height(), block.hash(), block.block().header().parent());
    }

    /** Like {@link #conflictsWith(FinalBlock)}, for a block of which only these parts are known. */
    public boolean conflictsWith(long blockHeight, Hash blockHash, Hash parentHash) {
        return hash.filter(own -> (blockHeight == height && !blockHash.equals(own))
                        || (blockHeight == nextHeight() && !parentHash.equals(own)))
                .isPresent();
    }

    private static CompletableFuture<Optional<Hash>> hashAt(Ledger ledger, BlockRef head, long height) {
        if (height < head.height()) {
            return ledger.chain().blockHash(height);
        }
        return CompletableFuture.completedFuture(height == head.height() ? Optional.of(head.hash()) : Optional.empty());
    }
}
