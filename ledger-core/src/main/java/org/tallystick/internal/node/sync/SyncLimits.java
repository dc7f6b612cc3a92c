package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.api.Retention;
import org.tallystick.proof.Checkpoint;

/**
 * The settings for block sync and snapshot sync.
 *
 * @param snapshotGap an empty node whose peers are above this height may start from a snapshot; {@link Long#MAX_VALUE} for never
 * @param executesAll whether the node installs a snapshot only if it cannot obtain or execute its next block
 * @param batchBytes the batch size in bytes: fetched blocks are finalized together, up to the first certificate beyond it.
 *     Until a block is final, state reads search the changes of every block below it
 * @param checkpoint a node below it imports only its ancestors, or a snapshot that it proves
 * @param lacksVersion whether the node downloads a snapshot before any block, as it lacks the code for the next one
 * @param trustingPeriod the node opens only if its last block or its checkpoint is more recent than this
 * @param autoRejoin whether a validator may use snapshot sync to skip a final block that it cannot reproduce
 */
public record SyncLimits(
        long snapshotGap,
        boolean executesAll,
        long batchBytes,
        Optional<Checkpoint> checkpoint,
        boolean lacksVersion,
        Optional<Duration> trustingPeriod,
        boolean autoRejoin) {
    private static final long DEFAULT_BATCH_BYTES = 1 << 20;

    public SyncLimits {
        if (snapshotGap < 1) {
            throw new IllegalArgumentException("the snapshot gap must be positive, not " + snapshotGap);
        }
    }

    /** Without a checkpoint. */
    public SyncLimits(long snapshotGap, long batchBytes) {
        this(snapshotGap, snapshotGap == Long.MAX_VALUE, batchBytes, Optional.empty(), false, Optional.empty(), true);
    }

    /** Returns the defaults for a retention. Only execution gives a key history, so a node that keeps all blocks executes all. */
    public static SyncLimits of(Retention retention) {
        return new SyncLimits(
                DEFAULT.snapshotGap,
                retention.keepsAllBlocks(),
                DEFAULT_BATCH_BYTES,
                Optional.empty(),
                false,
                Optional.empty(),
                true);
    }

    /** Returns a copy with another checkpoint, or none. */
    public SyncLimits with(Optional<Checkpoint> trusted) {
        return new SyncLimits(snapshotGap, executesAll, batchBytes, trusted, lacksVersion, trustingPeriod, autoRejoin);
    }

    /** Returns a copy with another trusting period, or none. It overrides that of the checkpoint. */
    public SyncLimits trustingFor(Optional<Duration> period) {
        Optional<Checkpoint> trusted =
                checkpoint.map(given -> period.isPresent() && given.trust().isPresent()
                        ? given.trustedFor(given.trust().get().since(), period.get())
                        : given);
        return new SyncLimits(snapshotGap, executesAll, batchBytes, trusted, lacksVersion, period, autoRejoin);
    }

    /** Returns a copy that downloads any snapshot above the node's last block. */
    public SyncLimits lackingVersion() {
        return new SyncLimits(
                executesAll ? snapshotGap : 1, executesAll, batchBytes, checkpoint, true, trustingPeriod, autoRejoin);
    }

    /** Returns a copy with automatic rejoining enabled or disabled. */
    public SyncLimits withAutoRejoin(boolean enabled) {
        return new SyncLimits(snapshotGap, executesAll, batchBytes, checkpoint, lacksVersion, trustingPeriod, enabled);
    }

    /** Returns whether both automatic rejoining and snapshot sync are enabled. */
    public boolean allowsRejoin() {
        return autoRejoin && snapshotGap < Long.MAX_VALUE;
    }

    /** With the default batch size. */
    public SyncLimits(long snapshotGap) {
        this(snapshotGap, DEFAULT_BATCH_BYTES);
    }

    /** The defaults of a node that prunes. For fewer than 1,000 blocks, downloading them all is faster than snapshot discovery. */
    public static final SyncLimits DEFAULT = new SyncLimits(1_000);

    /** Returns the checkpoint height, or 0 if there is no checkpoint. */
    public long checkpointHeight() {
        return checkpoint.map(Checkpoint::height).orElse(0L);
    }
}
