package org.tallystick.internal.chain;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Hash;
import org.tallystick.proof.RecoveryNotice;

/**
 * The recoveries that the operator has accepted. A node follows no other, whether it sees a quorum or not: it cannot tell a
 * lost quorum from a partition, nor, when it is new or was away, the present governors from former ones. Safe for use by
 * several threads.
 */
public final class RecoveryConsent {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryConsent.class);

    private final Set<Hash> accepted = ConcurrentHashMap.newKeySet();
    private volatile RecoveryNotice offered;

    public void accept(Hash id) {
        accepted.add(Objects.requireNonNull(id, "id"));
    }

    /** Whether the node may follow a well-signed recovery that a peer offers; if not, the operator is told of it. */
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

    /** The recovery that was offered last, unless it is accepted, or the chain has gone on without it. */
    public Optional<RecoveryNotice> pending(BlockState head) {
        return Optional.ofNullable(offered)
                .filter(recovery -> !accepted.contains(recovery.id()))
                .filter(recovery -> recovery.statement().height() >= head.height())
                .filter(recovery -> recovery.statement().config().epoch()
                        > head.epochInfo().config().epoch());
    }
}
