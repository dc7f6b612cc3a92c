package org.tallystick.internal.sync;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.proof.Checkpoint;

/**
 * The limits that decide how a node catches up.
 *
 * @param snapshotGap an empty node whose peers are above this height begins with a snapshot; {@link Long#MAX_VALUE} for
 *     never
 * @param bytesAPart fetched blocks are made final together up to the next certificate after this size in bytes: until a
 *     block is final, reads of the state search the changes of every one below it
 * @param checkpoint a node below it imports no blocks, only a snapshot that it proves
 * @param skipsHistory whether the node looks for a snapshot first although it has blocks, as it cannot execute the next one
 * @param trustingPeriod the node opens only if its last block or its checkpoint is more recent than this
 */
public record SyncLimits(
        long snapshotGap,
        long bytesAPart,
        Optional<Checkpoint> checkpoint,
        boolean skipsHistory,
        Optional<Duration> trustingPeriod) {
    private static final long USUAL_PART = 1 << 20;

    public SyncLimits {
        if (snapshotGap < 1) {
            throw new IllegalArgumentException("a snapshot is of a block above the genesis, not above " + snapshotGap);
        }
    }

    /** Without a checkpoint. */
    public SyncLimits(long snapshotGap, long bytesAPart) {
        this(snapshotGap, bytesAPart, Optional.empty(), false, Optional.empty());
    }

    /** The same with a checkpoint, or without. */
    public SyncLimits with(Optional<Checkpoint> trusted) {
        return new SyncLimits(snapshotGap, bytesAPart, trusted, skipsHistory, trustingPeriod);
    }

    /** The same with a trusting period, or without. It replaces that of the checkpoint. */
    public SyncLimits trustingFor(Optional<Duration> period) {
        Optional<Checkpoint> trusted =
                checkpoint.map(given -> period.isPresent() && given.trust().isPresent()
                        ? given.trustedFor(given.trust().get().since(), period.get())
                        : given);
        return new SyncLimits(snapshotGap, bytesAPart, trusted, skipsHistory, period);
    }

    /** The same for a node that takes any snapshot above its last block. */
    public SyncLimits skippingHistory() {
        return new SyncLimits(1, bytesAPart, checkpoint, true, trustingPeriod);
    }

    /** With parts of the usual size. */
    public SyncLimits(long snapshotGap) {
        this(snapshotGap, USUAL_PART);
    }

    /** Below a thousand blocks, fetching them all is quicker than looking for a snapshot. */
    public static final SyncLimits DEFAULT = new SyncLimits(1_000);

    /** The height of the checkpoint; 0 without one. */
    public long checkpointHeight() {
        return checkpoint.map(Checkpoint::height).orElse(0L);
    }
}
