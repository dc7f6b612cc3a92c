package org.tallystick.internal.diagnosis;

import org.tallystick.api.Health.Failure;

/** What a node reports about its own state. The ordinal is the wire code, so add constants only at the end. */
public enum NodeCondition {
    /** Nothing is wrong. */
    NORMAL,
    /** It has failed, or reports a condition that this version does not know. */
    FAILED,
    /** It waits for other validators to confirm its vote journal. */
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
    LACKS_VERSION;

    /** Returns the condition of a node that has stopped. */
    public static NodeCondition of(Failure failure) {
        if (failure instanceof Failure.VersionMissing stopped) {
            return stopped.missing().awaitsConsent() ? AWAITS_CONSENT : LACKS_VERSION;
        }
        return failure instanceof Failure.StorageFailed ? DISK_UNAVAILABLE : FAILED;
    }

    static NodeCondition ofCode(int code) {
        NodeCondition[] all = values();
        return code < all.length ? all[code] : FAILED;
    }
}
