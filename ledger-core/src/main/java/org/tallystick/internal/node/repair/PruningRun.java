package org.tallystick.internal.node.repair;

import java.util.Optional;
import org.tallystick.api.PruneResult;
import org.tallystick.api.PruneResult.Obstacle;
import org.tallystick.api.Retention;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.PruningBacklog;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.StoreCompactor.Effort;
import org.tallystick.spi.storage.StoreCompactor.Progress;

/**
 * One run of pruning: deletes the backlog, and compacts the store. Deletions take space until they are compacted, so a long
 * backlog alternates with compaction passes. Not thread-safe.
 */
final class PruningRun {
    /** A pass follows whenever the deleted bytes have grown by this fraction, so there are few passes in total. */
    private static final int GROWTH_DIVISOR = 8;

    private final FinalChain chain;
    private final Optional<StoreCompactor> compactor;
    private final Retention retention;
    private final Effort effort;
    private final long removedAtStart;
    private PruningBacklog backlog; // created by the first deletion
    private boolean hasBacklog = true;
    private long deletedBlocks;
    private long removedAtLastPass;
    private boolean isPassDue;
    private Optional<StoreCompactor.Pass> pass = Optional.empty();
    private Progress progress = Progress.MORE;

    PruningRun(FinalChain chain, LedgerStore store, Retention retention, Effort effort) {
        this.chain = chain;
        this.compactor = store.compactor();
        this.retention = retention;
        this.effort = effort;
        this.removedAtStart = chain.removedBytes();
    }

    /** Returns whether the next step is {@link #delete} rather than {@link #compact}. */
    boolean isDeleting() {
        return !isPassDue;
    }

    /** Deletes one batch. Must be called by the thread that extends the chain. */
    void delete() {
        if (backlog == null) {
            backlog = chain.backlog(retention, effort == Effort.FULL);
        }
        long boundary = chain.pruningBoundary();
        hasBacklog = backlog.deleteNext();
        deletedBlocks += chain.pruningBoundary() - boundary;
        long removed = chain.removedBytes() - removedAtStart;
        if (!hasBacklog || removed - removedAtLastPass > removed / GROWTH_DIVISOR) {
            isPassDue = true;
            removedAtLastPass = removed;
        }
    }

    /** Does one compaction step, on any thread. Returns DONE or NO_SPACE only at the end of the run. */
    Progress compact() {
        if (pass.isEmpty()) {
            pass = compactor.map(store -> store.start(hasBacklog ? Effort.ROUTINE : effort, backlog.emptyRanges()));
        }
        progress = pass.map(StoreCompactor.Pass::step).orElse(Progress.DONE);
        if (hasBacklog && progress != Progress.MORE && progress != Progress.BUSY) {
            pass = Optional.empty();
            isPassDue = false;
            progress = Progress.MORE;
        }
        return progress;
    }

    /** Returns the number of blocks that this run has deleted, without those that new blocks have pruned meanwhile. */
    long deletedBlocks() {
        return deletedBlocks;
    }

    Effort effort() {
        return effort;
    }

    /** Returns whether expired blocks were retained for a consumer. */
    boolean isHeld() {
        return backlog.isHeld();
    }

    PruneResult result(long bytesBefore, long bytesAfter) {
        Optional<Obstacle> obstacle = switch (progress) {
            case NO_SPACE -> Optional.of(Obstacle.DISK_SPACE);
            case PINNED -> Optional.of(Obstacle.SNAPSHOT);
            case MORE, BUSY, DONE -> isHeld() ? Optional.of(Obstacle.CONSUMER) : Optional.empty();
        };
        return new PruneResult(bytesBefore, bytesAfter, chain.pruningBoundary(), obstacle);
    }
}
