package org.tallystick.internal.node.block;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tallystick.api.RecoveryResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.BlockTree;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.chain.RecoveryConsent;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.proof.RecoveryNotice;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.ThrottledLogger;

/**
 * Applies recovery certificates that are submitted locally or received from a peer during sync. A recovery must start from
 * exactly the last final block: it is rejected if the node has, or knows of, a higher final block. A recovery from a peer
 * requires the operator's consent; submitting one locally implies consent, and so does a checkpoint that descends from it.
 */
public record GovernanceRecovery(
        Genesis genesis,
        FinalChain chain,
        BlockTree tree,
        SignatureVerifier verifier,
        BlockProcessor processor,
        BlockCommitter committer,
        ConsensusEngine engine,
        LedgerClock clock,
        LongSupplier knownFinal,
        long checkpointHeight,
        RecoveryConsent consent) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(GovernanceRecovery.class);

    public CompletableFuture<RecoveryResult> recover(RecoveryCertificate certificate) {
        CompletableFuture<RecoveryResult> done = new CompletableFuture<>();
        processor.onLedgerThread(() -> {
            Optional<String> objection = certificate.statement().timestamp() > clock.now() + LedgerClock.MAX_AHEAD_MS
                    ? Optional.of("its time " + certificate.statement().timestamp()
                            + " is ahead of this node's clock; sign it again with the current time")
                    : apply(certificate, knownFinal.getAsLong(), submitted -> true);
            done.complete(objection
                    .<RecoveryResult>map(RecoveryResult.Rejected::new)
                    .orElseGet(() -> new RecoveryResult.Recovered(chain.head().ref())));
        });
        return done;
    }

    /** Runs on the ledger thread. Returns the rejection reason, if any. */
    Optional<String> apply(Bytes encoded) {
        Optional<RecoveryCertificate> certificate = RecoveryBlock.read(encoded);
        if (certificate.isEmpty()) {
            return Optional.of("it has no recovery certificate");
        }
        long height = chain.head().height();
        return height < checkpointHeight // block sync then imports only the checkpoint's ancestors
                ? apply(certificate.get(), height, vouchedFor -> true)
                : apply(certificate.get(), knownFinal.getAsLong(), consent::allows);
    }

    private Optional<String> apply(
            RecoveryCertificate certificate, long finalHeight, Predicate<RecoveryNotice> isAccepted) {
        BlockState head = chain.head();
        Optional<String> objection = RecoveryBlock.rejectionReason(
                certificate,
                head,
                finalHeight,
                genesis,
                config -> engine.require(config.validators(), config.parameters()),
                verifier);
        if (objection.isPresent()) {
            return objection;
        }
        RecoveryNotice recovery = RecoveryNotice.of(
                head.header().chainId(),
                certificate,
                head.epochInfo().config().governance().orElseThrow());
        if (!isAccepted.test(recovery)) {
            return Optional.of("the operator has not accepted recovery " + recovery.id());
        }
        LOG.warn("the ledger continues with the {}", recovery.describe());
        BlockState block = RecoveryBlock.buildOn(head, certificate.statement());
        tree.add(block);
        committer.finalizeBlock(block.hash(), certificate.encode());
        return Optional.empty();
    }
}
