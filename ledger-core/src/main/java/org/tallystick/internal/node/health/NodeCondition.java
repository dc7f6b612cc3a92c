package org.tallystick.internal.node.health;

import java.util.Optional;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;

/** What a node reports about its own state. The ordinal is the wire code, so add constants only at the end. */
public enum NodeCondition {
    NORMAL(null, ""),
    /** Also stands for a condition that this version does not know. */
    FAILED(Cause.UNRESPONSIVE, "it has failed"),
    /** Reported only once the wait is longer than a start takes. */
    CONFIRMING(Cause.SUSPENDED, "it waits for other validators to confirm its votes"),
    LOST_JOURNAL(Cause.SUSPENDED, "it has lost votes of this epoch"),
    BELOW_WATERMARK(Cause.SUSPENDED, "its store is older than its last vote"),
    NO_VOTING_KEY(Cause.KEY_UNAVAILABLE, "it does not have its voting key"),
    BEHIND(Cause.BEHIND, "it is catching up"),
    BLOCKED(Cause.UNRESPONSIVE, "its consensus thread is blocked"),
    DISK_UNAVAILABLE(Cause.DISK_FULL, "it cannot write to its disk"),
    AWAITS_CONSENT(Cause.AWAITING_CONSENT, "its operator has not consented to released code"),
    LACKS_VERSION(Cause.OTHER_VERSION, "it cannot run a released version"),
    AWAITS_RECOVERY(Cause.RECOVERY_PENDING, "its operator has not accepted a recovery"),
    CANNOT_SYNC(Cause.CANNOT_SYNC, "it cannot catch up"),
    FORKED(Cause.FORKED, "it has proof of a fork"),
    DIVERGED(Cause.DIVERGED, "it cannot reproduce a final block");

    private final Cause cause; // null for NORMAL
    private final String statement;

    NodeCondition(Cause cause, String statement) {
        this.cause = cause;
        this.statement = statement;
    }

    /** Returns what a node reports about one of its own problems; empty if other nodes or the engine's role explain that. */
    public static Optional<NodeCondition> of(Finding finding) {
        return switch (finding.cause()) {
            case NO_PEERS, NO_QUORUM, CONSENSUS_DELAYED, SUSPENDED -> Optional.empty();
            case BEHIND -> Optional.of(BEHIND);
            case DISK_FULL -> Optional.of(DISK_UNAVAILABLE);
            case AWAITING_CONSENT -> Optional.of(AWAITS_CONSENT);
            case OTHER_VERSION -> Optional.of(LACKS_VERSION);
            case RECOVERY_PENDING -> Optional.of(AWAITS_RECOVERY);
            case CANNOT_SYNC -> Optional.of(CANNOT_SYNC);
            case FORKED -> Optional.of(FORKED);
            case DIVERGED -> Optional.of(DIVERGED);
            default -> Optional.of(FAILED);
        };
    }

    /** Returns the cause under which peers name this condition; empty for {@link #NORMAL}. */
    Optional<Cause> cause() {
        return Optional.ofNullable(cause);
    }

    /** Returns a clause that describes this condition. */
    String statement() {
        return statement;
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
