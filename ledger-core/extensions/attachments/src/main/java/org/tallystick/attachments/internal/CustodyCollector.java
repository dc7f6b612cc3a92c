package org.tallystick.attachments.internal;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.contract.CopiesLeftException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Offers new attachments to the other custodians and collects their custody signatures. Thread-safe. */
final class CustodyCollector {

    /** Offers an attachment to another custodian; see {@link CustodianClient#offer}. */
    @FunctionalInterface
    interface Offers {
        CompletableFuture<Bytes> offer(PublicKey custodian, Deposit deposit);
    }

    private final Hash chainId;
    private final Offers peers;
    private final Signer nodeKey;
    private final SignatureVerifier verifier;
    private final Map<Hash, ClassRules> openOffers = new ConcurrentHashMap<>();

    CustodyCollector(Hash chainId, Offers peers, Signer nodeKey, SignatureVerifier verifier) {
        this.chainId = chainId;
        this.peers = peers;
        this.nodeKey = nodeKey;
        this.verifier = verifier;
    }

    /** Whether a node may copy an attachment that is not yet registered. */
    boolean isOfferedTo(NodeId peer, Hash commitment) {
        ClassRules rules = openOffers.get(commitment);
        return rules != null && rules.isHeldBy(peer.key());
    }

    /**
     * Completes as soon as there are enough signatures; the other custodians continue copying. Fails with
     * {@link LedgerBusyException} if all have responded and too few have signed.
     */
    CompletableFuture<List<TransactionSignature>> collect(Deposit unsigned, ClassRules rules) {
        Signatures signatures = new Signatures(unsigned, rules);
        openOffers.put(unsigned.commitment(), rules);
        CompletableFuture<?>[] responses =
                rules.present().stream().map(signatures::sendOffer).toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(responses).whenComplete((responded, failure) -> {
            openOffers.remove(unsigned.commitment());
            signatures.end();
        });
        return signatures.enough;
    }

    /** The responses to one offer. */
    private final class Signatures {

        private final Deposit deposit;
        private final ClassRules rules;
        private final byte[] message;
        private final Map<PublicKey, TransactionSignature> signed = new ConcurrentSkipListMap<>();
        private final Queue<String> rejections = new ConcurrentLinkedQueue<>();
        private final CompletableFuture<List<TransactionSignature>> enough = new CompletableFuture<>();

        Signatures(Deposit deposit, ClassRules rules) {
            this.deposit = deposit;
            this.rules = rules;
            this.message = deposit.message(chainId).toArray();
        }

        CompletableFuture<?> sendOffer(Custodian custodian) {
            if (custodian.node().equals(nodeKey.publicKey())) {
                add(custodian, nodeKey.sign(message));
                return IoFutures.done();
            }
            return peers.offer(custodian.node(), deposit).whenComplete((signature, failure) -> {
                if (failure != null) {
                    rejections.add(custodian.organisation() + ": "
                            + IoFutures.causeOf(failure).getMessage());
                } else if (!enough.isDone()) {
                    verifyAndAdd(custodian, signature);
                }
            });
        }

        private void verifyAndAdd(Custodian custodian, Bytes signature) {
            if (verifier.verify(custodian.node(), message, signature)) {
                add(custodian, signature);
            } else {
                rejections.add(custodian.organisation() + ": its signature is wrong");
            }
        }

        private void add(Custodian custodian, Bytes signature) {
            signed.put(custodian.node(), new TransactionSignature(custodian.node(), signature));
            if (rules.isCustody(signed.keySet(), deposit.terms().dataClass().organisation())) {
                enough.complete(List.copyOf(signed.values()));
            }
        }

        /** Has no effect if enough custodians have signed. */
        void end() {
            LedgerBusyException tooFew =
                    new LedgerBusyException("too few custodians accepted the attachment " + rejections);
            if (signed.keySet().stream().anyMatch(custodian -> !custodian.equals(nodeKey.publicKey()))) {
                tooFew.initCause(new CopiesLeftException());
            }
            enough.completeExceptionally(tooFew);
        }
    }
}
