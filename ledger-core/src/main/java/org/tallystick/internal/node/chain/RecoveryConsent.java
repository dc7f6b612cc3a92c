package org.tallystick.internal.node.chain;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Hash;
import org.tallystick.proof.RecoveryNotice;
import org.tallystick.support.ThrottledLogger;

/**
 * Allowlist of the recoveries that the operator has accepted. A node follows no other recovery, whether or not it sees a
 * quorum: it cannot distinguish a lost quorum from a partition, and a new or long-offline node cannot distinguish current
 * governors from former ones. Thread-safe.
 */
public final class RecoveryConsent {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RecoveryConsent.class);

    private final Set<Hash> accepted = ConcurrentHashMap.newKeySet();
    private volatile RecoveryNotice offered;

    public void accept(Hash id) {
        accepted.add(Objects.requireNonNull(id, "id"));
    }

    /** Returns whether the node may follow a validly signed recovery from a peer. If not, notifies the operator. */
    public boolean allows(RecoveryNotice recovery) {
        if (accepted.contains(recovery.id())) {
            return true;
        }
        RecoveryNotice before = offered;
        offered = recovery;
        if (before == null || !before.id().equals(recovery.id())) {
            LOG.warn("a peer offers the {}; this node follows only with its operator's consent", recovery.describe());
        }
        return false;
    }

    /** Returns the last offered recovery, unless it was accepted or the chain has advanced without it. */
    public Optional<RecoveryNotice> pending(BlockState head) {
        return Optional.ofNullable(offered)
                .filter(recovery -> !accepted.contains(recovery.id()))
                .filter(recovery -> recovery.statement().height() >= head.height())
                .filter(recovery -> recovery.statement().config().epoch()
                        > head.epochInfo().config().epoch());
    }
}
