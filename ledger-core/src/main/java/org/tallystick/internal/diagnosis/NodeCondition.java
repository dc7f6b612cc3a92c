package org.tallystick.internal.diagnosis;

import java.util.Optional;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport;

/** What a node reports about its own state. The ordinal is the wire code, so add constants only at the end. */
public enum NodeCondition {
    /** Nothing is wrong. */
    NORMAL,
    /** It has failed, or reports a condition that this version does not know. */
    FAILED,
    /** It waits for other validators to confirm its vote journal, for longer than a start takes. */
    CONFIRMING,
    /** It has lost votes of this epoch. */
    LOST_JOURNAL,
    /** Its store is older than its signing watermark. */
    BELOW_WATERMARK,
    /** It is a validator, but runs without the voting key. */
    NO_VOTING_KEY,
    /** It is catching up. */
    BEHIND,
    /** Its consensus thread is blocked. */
    BLOCKED,
    /** It cannot write to its disk. */
    DISK_UNAVAILABLE,
    /** Its operator has not consented to released code. */
    AWAITS_CONSENT,
    /** Its Tallystick version cannot run a released version. */
    LACKS_VERSION,
    /** Its operator has not accepted a recovery. */
    AWAITS_RECOVERY,
    /** It is behind, and no peer has the blocks or the snapshot that it needs. */
    CANNOT_SYNC,
    /** It has proof of a fork, and makes no progress. */
    FORKED,
    /** It has computed another result for a final block. */
    DIVERGED;

    /**
     * Returns the condition that a node's health shows, for its own finding and for its report. It is empty if nothing is wrong,
     * or if other nodes or the engine's role explain the stall. Any other stall needs the operator.
     */
    public static Optional<NodeCondition> of(Health health) {
        if (health instanceof Health.Failed failed) {
            return Optional.of(of(failed.failure()));
        } else if (health instanceof Health.Stalled stalled) {
            return Optional.of(stalled.report())
                    .filter(report -> !isExplainedElsewhere(report))
                    .map(NodeCondition::ofStall);
        }
        boolean isSyncing = health instanceof Health.CatchingUp || health instanceof Health.SnapshotSync;
        return isSyncing ? Optional.of(BEHIND) : Optional.empty();
    }

    /** Returns the condition of a node that has stopped. */
    public static NodeCondition of(Failure failure) {
        if (failure instanceof Failure.VersionMissing stopped) {
            return stopped.missing().awaitsConsent() ? AWAITS_CONSENT : LACKS_VERSION;
        } else if (failure instanceof Failure.StorageFailed) {
            return DISK_UNAVAILABLE;
        } else if (failure instanceof Failure.Diverged) {
            return DIVERGED;
        }
        return failure instanceof Health.Forked ? FORKED : FAILED;
    }

    private static boolean isExplainedElsewhere(StallReport report) {
        return report instanceof StallReport.NoPeers
                || report instanceof StallReport.NoQuorum
                || report instanceof StallReport.ConsensusDelayed
                || report instanceof StallReport.DivergedResults
                || report instanceof StallReport.DuplicateKey
                || report instanceof StallReport.VotingSuspended;
    }

    private static NodeCondition ofStall(StallReport report) {
        if (report instanceof StallReport.VersionNeeded needed) {
            return of(new Failure.VersionMissing(needed.missing()));
        } else if (report instanceof StallReport.StorageUnavailable) {
            return DISK_UNAVAILABLE;
        } else if (report instanceof StallReport.RecoveryPending) {
            return AWAITS_RECOVERY;
        } else if (report instanceof StallReport.BlocksPrunedByPeers
                || report instanceof StallReport.SnapshotUnavailable) {
            return CANNOT_SYNC;
        }
        return report instanceof Health.Forked ? FORKED : FAILED;
    }

    /** Returns the cause under which the diagnosis names this condition; empty for {@link #NORMAL}. */
    Optional<Cause> cause() {
        return switch (this) {
            case NORMAL -> Optional.empty();
            case FAILED, BLOCKED -> Optional.of(Cause.UNRESPONSIVE);
            case CONFIRMING, LOST_JOURNAL, BELOW_WATERMARK, NO_VOTING_KEY -> Optional.of(Cause.SUSPENDED);
            case BEHIND, CANNOT_SYNC -> Optional.of(Cause.BEHIND);
            case DISK_UNAVAILABLE -> Optional.of(Cause.DISK_FULL);
            case AWAITS_CONSENT, AWAITS_RECOVERY -> Optional.of(Cause.AWAITING_CONSENT);
            case LACKS_VERSION -> Optional.of(Cause.OTHER_VERSION);
            case FORKED -> Optional.of(Cause.FORKED);
            case DIVERGED -> Optional.of(Cause.DIVERGED);
        };
    }

    /** Whether a connected validator in this condition votes, or is on its way to. It still votes before a version is needed. */
    boolean makesProgress() {
        return this == NORMAL || this == BEHIND || this == AWAITS_CONSENT || this == LACKS_VERSION;
    }

    static NodeCondition ofCode(int code) {
        NodeCondition[] all = values();
        return code < all.length ? all[code] : FAILED;
    }
}
