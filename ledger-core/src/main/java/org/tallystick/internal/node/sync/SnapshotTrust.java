package org.tallystick.internal.node.sync;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.RecoveryNotice;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * The trust roots for one attempt at snapshot sync: the node's last block, the operator's checkpoint, and accepted recoveries.
 *
 * @param head the last block when the attempt began
 */
record SnapshotTrust(ChainSynchronizer.Dependencies tools, BlockState head) implements SnapshotDownloader.TrustPolicy {
    static final String UNPROVEN_HISTORY = "no peer proves that its snapshot continues this node's blocks";

    @Override
    public long checkpointHeight() {
        return checkpointAhead().map(Checkpoint::height).orElse(0L);
    }

    /** The operator's checkpoint, while the node is below it. Until then, former validators could forge its next blocks. */
    Optional<Checkpoint> checkpointAhead() {
        return tools.limits().checkpoint().filter(trusted -> trusted.height() > head.height());
    }

    LightClient fromHead() {

        return client(new Checkpoint(
                head.header().chainId(),
                head.height(),
                head.hash(),
                head.epochInfo().config()));
    }

    /** Returns why the node rejects a proof, if so. Fails the node if a trusted one shows that its own blocks are on another branch. */
    @Override
    public Optional<String> rejection(Verified offer, boolean isEpochProof) {
        Optional<String> distrust = distrust(offer, isEpochProof);
        if (distrust.isPresent() || isEpochProof) {
            return distrust;
        }
        Optional<Checkpoint> ahead = checkpointAhead();
        if (ahead.isPresent() && !offer.proof().blockAt(ahead.get().height()).equals(ahead.map(Checkpoint::block))) {
            return Optional.of("no peer proves that its snapshot continues the checkpoint's block");
        }

        Hash own = head.history().root();
        for (Claim claim : offer.proof().claims()) {
            if (claim instanceof Claim.Continues history
                    && history.size() == head.history().size()) {
                if (history.root().equals(own)) {
                    return Optional.empty();
                }
                tools.importer().onFork(Findings.diverged(head.height(), "history", history.root(), own));
                return Optional.of("the stored blocks are on another branch");
            }
        }
        return head.height() == 0 || ahead.isPresent() ? Optional.empty() : Optional.of(UNPROVEN_HISTORY);
    }

    /**
     * Applies the operator's trust settings to one of the proofs that lead from the head to a snapshot. The proof that spans
     * the checkpoint's epoch must also follow from the checkpoint, which vouches for earlier recoveries.
     */
    private Optional<String> distrust(Verified offer, boolean isEpochProof) {
        Optional<Checkpoint> ahead = checkpointAhead();
        if (ahead.isEmpty()) {
            return missingConsent(offer);
        }
        Checkpoint checkpoint = ahead.get();
        long epoch = checkpoint.config().epoch();
        long lastEpoch = offer.checkpoint().config().epoch();
        long firstEpoch = lastEpoch - offer.proof().steps().size();
        // The checkpoint's block may be the last of the epoch before, which its validators did not sign.
        if ((isEpochProof && lastEpoch < epoch) || offer.attested().equals(checkpoint.block())) {
            return Optional.empty();
        } else if (offer.proof().attested().height() < checkpoint.height()) {
            return Optional.of("a peer offers only a block below the checkpoint");
        } else if (firstEpoch > epoch && head.epochInfo().config().epoch() <= epoch) {
            return missingConsent(offer); // an earlier proof has passed the checkpoint
        }
        List<Hash> recoveries =
                offer.recoveries().stream().map(RecoveryNotice::id).toList();
        VerificationResult result =
                client(checkpoint).acceptingRecoveries(recoveries).verify(offer.proof());
        return result instanceof VerificationResult.Rejected rejected
                ? Optional.of("a peer's history does not follow from the checkpoint: " + rejected.message())
                : missingConsent((Verified) result);
    }

    private Optional<String> missingConsent(Verified verified) {
        return verified.recoveries().stream().allMatch(tools.consent()::allows)
                ? Optional.empty()
                : Optional.of("a peer's history has a recovery that the operator has not accepted");
    }

    private LightClient client(Checkpoint trusted) {
        return LightClient.at(trusted, tools.finality())
                .acceptingUnlinkedHistory() // rejection() compares the root
                .with(tools.signatures())
                .with(() -> Instant.ofEpochMilli(tools.runtime().wallClockMillis()));
    }
}
