package org.tallystick.api;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.tallystick.model.Hash;

/**
 * The position from which a consumer of events or blocks resumes. Immutable.
 *
 * <p>A restore or a recovery can put different blocks at the same heights, so a height is never trusted without its hash. A
 * block's hash commits to all earlier blocks, so one comparison verifies everything that the consumer has processed.
 *
 * <p>Store all three components atomically with the derived data. A subscription verifies its cursor. If you poll instead,
 * {@linkplain #check(Ledger) check} it before you resume, and {@linkplain #advance advance} it with every block: a running node
 * can replace its history between two reads.
 *
 * @param height of the block, from 0
 * @param index of the next event among all of that block, from 0; {@link #END_OF_BLOCK} after the last one
 * @param hash of that block; empty only if the consumer has processed nothing yet
 */
public record ChainCursor(long height, int index, Optional<Hash> hash) {
    /** The cursor before the ledger's first event. */
    public static final ChainCursor START = startAt(0);

    /** The index past the last event of a block. */
    public static final int END_OF_BLOCK = Integer.MAX_VALUE;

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

        /** The node has a different block at the cursor's height. The derived data is from lost blocks, or another ledger. */
        DIVERGED;

        /** Returns whether everything that the consumer has processed is known to be in the node's chain. */
        public boolean isOnChain() {
            return this == RESUMABLE || this == PRUNED;
        }
    }

    /** Rejects negative numbers, and a cursor inside or after a block without its hash. */
    public ChainCursor {
        Objects.requireNonNull(hash, "hash");
        if (height < 0 || index < 0) {
            throw new IllegalArgumentException(
                    "a cursor is at height 0 or above, and index 0 or above, not " + height + " and " + index);
        }
        if (index > 0 && hash.isEmpty()) {
            throw new IllegalArgumentException("a cursor inside or after a block needs that block's hash");
        }
    }

    /** Returns the cursor of a new consumer whose first block has this height, at least 0. Never use it to resume. */
    public static ChainCursor startAt(long firstHeight) {
        return new ChainCursor(firstHeight, 0, Optional.empty());
    }

    /** Returns the cursor after the block with this height and hash. */
    public static ChainCursor after(long height, Hash hash) {
        return new ChainCursor(height, END_OF_BLOCK, Optional.of(hash));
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
        return headOf(ledger)
                .thenCompose(head -> hashAt(ledger, head, height))
                .thenApply(found -> found.map(hash -> after(height, hash)));
    }

    /** Returns the cursor after the event at this one. */
    public ChainCursor next() {
        return index == END_OF_BLOCK ? this : new ChainCursor(height, index + 1, hash);
    }

    /** Returns the height of the first block that is not fully processed. */
    public long nextHeight() {
        return index == END_OF_BLOCK ? height + 1 : height;
    }

    /** Returns whether this cursor precedes another on the same chain. */
    public boolean isBefore(ChainCursor other) {
        return height < other.height || (height == other.height && index < other.index);
    }

    /**
     * Compares this cursor with a node's chain. Does not block, and reads the store only for a cursor below the head. A cursor
     * without a hash is on every chain that has reached the block before it.
     *
     * @return fails like {@link LedgerChain#blockHash}
     */
    public CompletableFuture<Status> check(Ledger ledger) {
        return headOf(ledger).thenCompose(head -> check(ledger, head));
    }

    private static CompletableFuture<BlockRef> headOf(Ledger ledger) {
        try {
            return CompletableFuture.completedFuture(ledger.head());
        } catch (LedgerBusyException replacingItsStore) {
            return CompletableFuture.failedFuture(replacingItsStore);
        }
    }

    private CompletableFuture<Status> check(Ledger ledger, BlockRef head) {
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
     * Compares this cursor with a chain that is not behind a {@link Ledger}. Ignores pruning.
     *
     * @param hashBelowHead returns the hash at a height, or empty if it is unknown; called at most once, on this thread
     */
    public Status check(BlockRef head, LongFunction<Optional<Hash>> hashBelowHead) {
        long seenHeight = hash.isPresent() ? height : height - 1;
        if (seenHeight > head.height()) {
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
     * Returns the cursor after the next block, or empty if that block conflicts with this cursor. The history has
     * then changed, and the block must not be processed.
     *
     * @throws IllegalArgumentException if the block is not at {@link #nextHeight()}
     */
    public Optional<ChainCursor> advance(FinalBlock next) {
        if (next.height() != nextHeight()) {
            throw new IllegalArgumentException("the next block is " + nextHeight() + ", not " + next.height());
        }
        return conflictsWith(next) ? Optional.empty() : Optional.of(after(next.height(), next.hash()));
    }

    /** Returns whether a block at this cursor's height, or the next, is in another history. False at all other heights. */
    public boolean conflictsWith(FinalBlock block) {
        return conflictsWith(
                block.height(), block.hash(), block.block().header().parent());
    }

    /** Like {@link #conflictsWith(FinalBlock)}, for a block of which only these parts are known. */
    public boolean conflictsWith(long blockHeight, Hash blockHash, Hash parentHash) {
        return hash.filter(own -> (blockHeight == height && !blockHash.equals(own))
                        || (blockHeight == height + 1 && !parentHash.equals(own)))
                .isPresent();
    }

    private static CompletableFuture<Optional<Hash>> hashAt(Ledger ledger, BlockRef head, long height) {
        if (height < head.height()) {
            return ledger.chain().blockHash(height);
        }
        return CompletableFuture.completedFuture(height == head.height() ? Optional.of(head.hash()) : Optional.empty());
    }
}
