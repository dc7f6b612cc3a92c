package org.tallystick.internal.attachment;

import static org.tallystick.internal.attachment.Steps.step;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

/** Takes custody of what another holder offers: copies the attachment from that holder, and then signs for it. Thread-safe. */
final class OfferAcceptor {

    /** By this much the clock of the offering node may be ahead. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final HolderParts parts;
    private final Signer nodeKey;
    private final ConsentWaiter consent;
    private final AttachmentCopier copier;
    private final UnnamedDeposits unnamed;

    OfferAcceptor(
            HolderParts parts,
            Signer nodeKey,
            ConsentWaiter consent,
            AttachmentCopier copier,
            UnnamedDeposits unnamed) {
        this.parts = parts;
        this.nodeKey = nodeKey;
        this.consent = consent;
        this.copier = copier;
        this.unnamed = unnamed;
    }

    /** Completes with this node's signature of custody, when its copy is durable. */
    CompletableFuture<Bytes> accept(NodeId from, Deposit deposit, TransferLimiter.Pace pace) {
        return consent.rulesOnce(deposit.terms().dataClass(), rules -> haveBothConsented(rules, from))
                .thenCompose(step(rules -> {
                    requireAcceptable(from, deposit.terms(), rules);
                    return copy(from, deposit, pace);
                }))
                .thenApply(copied ->
                        nodeKey.sign(deposit.message(parts.link().chainId()).toArray()));
    }

    private boolean haveBothConsented(ClassRules rules, NodeId peer) {
        return rules.isHeldBy(nodeKey.publicKey())
                && rules.invited().stream().noneMatch(invited -> invited.node().equals(peer.key()));
    }

    private void requireAcceptable(NodeId from, DepositTerms terms, ClassRules rules) throws IOException {
        boolean areHolders = rules.isHeldBy(from.key()) && rules.isHeldBy(nodeKey.publicKey());
        Duration timeLeft = Duration.between(parts.link().now(), terms.validUntil());
        Duration longest = AttachmentsContract.DEPOSIT_TIME.plus(CLOCK_TOLERANCE);
        if (!areHolders || timeLeft.isNegative() || timeLeft.compareTo(longest) > 0) {
            throw new IOException("one of the two nodes is no holder of this class, or their clocks differ");
        }
    }

    private CompletableFuture<Void> copy(NodeId from, Deposit deposit, TransferLimiter.Pace pace) throws IOException {
        Hash commitment = deposit.commitment();
        UnnamedDeposits.Origin origin =
                new UnnamedDeposits.Origin(from, deposit.terms().depositor());
        unnamed.requireQuota(origin);
        // The offering node pays, or one holder of a class could use up the share of the class's organisation.
        String payer =
                parts.register().organisationOf(from).orElseThrow(() -> new IOException("your node is no member"));
        AttachmentCopier.Wanted wanted =
                new AttachmentCopier.Wanted(commitment, payer, deposit.terms().validUntil());
        return copier.copyOffered(from.key(), wanted, pace).thenRun(() -> {
            unnamed.add(commitment, origin);
            if (parts.register().entry(commitment).isPresent()) { // the scanner may have passed its entry already
                unnamed.remove(commitment);
            }
        });
    }
}
