package org.tallystick.internal.sync;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.Health.Failure;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.RecoveryNotice;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/** The trust roots for snapshot sync: the node's last block, the operator's checkpoint, and accepted recoveries. */
record SnapshotTrust(ChainSynchronizer.Dependencies tools) {
    /** The operator's checkpoint, while the node is below it. Until then, former validators could forge its next blocks. */
    Optional<Checkpoint> checkpointAhead() {
        return tools.limits()
                .checkpoint()
                .filter(trusted -> trusted.height() > tools.chain().head().height());
    }

    LightClient fromHead() {
        BlockState head = tools.chain().head();
        return client(new Checkpoint(
                head.header().chainId(),
                head.height(),
                head.hash(),
                tools.config().get()));
    }

    /** Whether the node may accept an offer. Fails the node if a trusted offer proves that its own blocks are on another branch. */
    boolean accepts(Verified offer) {
        if (!isTrusted(offer)) {
            return false;
        }
        BlockState head = tools.chain().head();
        Hash own = head.history().root();
        for (Claim claim : offer.proof().claims()) {
            if (claim instanceof Claim.Continues history
                    && history.size() == head.history().size()
                    && !history.root().equals(own)) {
                tools.importer().onFork(new Failure.Diverged(head.height(), "history", history.root(), own));
                return false;
            }
        }
        return true;
    }

    /** Whether the operator's trust settings allow an offer verified from the head. A checkpoint vouches for earlier recoveries. */
    private boolean isTrusted(Verified offer) {
        Optional<Checkpoint> checkpoint = checkpointAhead();
        if (checkpoint.isEmpty()) {
            return hasConsent(offer);
        } else if (offer.attested().equals(checkpoint.get().block())) {
            return true; // includes an epoch's last block, which the checkpoint's validators did not sign
        }
        List<Hash> recoveries =
                offer.recoveries().stream().map(RecoveryNotice::id).toList();
        VerificationResult result =
                client(checkpoint.get()).acceptingRecoveries(recoveries).verify(offer.proof());
        return offer.proof().attested().height() >= checkpoint.get().height()
                && result instanceof Verified verified
                && hasConsent(verified);
    }

    private boolean hasConsent(Verified verified) {
        return verified.recoveries().stream().allMatch(tools.consent()::allows);
    }

    private LightClient client(Checkpoint trusted) {
        return LightClient.at(trusted, tools.finality())
                .with(tools.signatures())
                .with(() -> Instant.ofEpochMilli(tools.runtime().wallClockMillis()));
    }
}
