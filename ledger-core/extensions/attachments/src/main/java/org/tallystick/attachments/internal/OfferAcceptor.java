package org.tallystick.attachments.internal;

import static org.tallystick.attachments.internal.IoFutures.step;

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

/** Accepts another custodian's offer: copies the attachment from it and signs for custody. Thread-safe. */
final class OfferAcceptor {

    /** Maximum amount by which the offering node's clock may be ahead. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final CustodianContext context;
    private final Signer nodeKey;
    private final ConsentWaiter consent;
    private final AttachmentCopier copier;
    private final UnreferencedDeposits unreferenced;

    OfferAcceptor(
            CustodianContext context,
            Signer nodeKey,
            ConsentWaiter consent,
            AttachmentCopier copier,
            UnreferencedDeposits unreferenced) {
        this.context = context;
        this.nodeKey = nodeKey;
        this.consent = consent;
        this.copier = copier;
        this.unreferenced = unreferenced;
    }

    /** Completes with this node's custody signature once its copy is durable. */
    CompletableFuture<Bytes> accept(NodeId from, Deposit deposit, TransferLimiter.Throttle throttle) {
        return consent.awaitRules(deposit.terms().dataClass(), rules -> haveBothConsented(rules, from))
                .thenCompose(step(rules -> {
                    requireAcceptable(from, deposit.terms(), rules);
                    return copy(from, deposit, throttle);
                }))
                .thenApply(copied ->
                        nodeKey.sign(deposit.message(context.link().chainId()).toArray()));
    }

    private boolean haveBothConsented(ClassRules rules, NodeId peer) {
        return rules.isHeldBy(nodeKey.publicKey())
                && rules.invited().stream().noneMatch(invited -> invited.node().equals(peer.key()));
    }

    private void requireAcceptable(NodeId from, DepositTerms terms, ClassRules rules) throws IOException {
        boolean areCustodians = rules.isHeldBy(from.key()) && rules.isHeldBy(nodeKey.publicKey());
        Duration timeLeft = Duration.between(context.link().now(), terms.validUntil());
        Duration maxValidity = AttachmentsContract.DEPOSIT_TTL.plus(CLOCK_TOLERANCE);
        if (!areCustodians || timeLeft.isNegative() || timeLeft.compareTo(maxValidity) > 0) {
            throw new IOException("one of the two nodes is not a custodian of this class, or their clocks differ");
        }
    }

    private CompletableFuture<Void> copy(NodeId from, Deposit deposit, TransferLimiter.Throttle throttle)
            throws IOException {
        Hash commitment = deposit.commitment();
        UnreferencedDeposits.Origin origin =
                new UnreferencedDeposits.Origin(from, deposit.terms().depositor());
        unreferenced.requireQuota(origin);
        // Charge the offering node; otherwise one custodian could exhaust the quota of the class's organisation.
        String payer =
                context.registry().organisationOf(from).orElseThrow(() -> new IOException("your node is not a member"));
        AttachmentCopier.CopyRequest wanted = new AttachmentCopier.CopyRequest(
                commitment, payer, deposit.terms().validUntil());
        return copier.copyOffered(from.key(), wanted, throttle).thenRun(() -> {
            unreferenced.add(commitment, origin);
            if (context.registry().entry(commitment).isPresent()) { // the scanner may have passed its entry already
                unreferenced.remove(commitment);
            }
        });
    }
}
