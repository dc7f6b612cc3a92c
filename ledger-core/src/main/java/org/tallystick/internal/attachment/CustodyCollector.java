package org.tallystick.internal.attachment;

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
import org.tallystick.internal.contract.CopiesLeftException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Offers new attachments to the other holders, and collects their signatures of custody. Thread-safe. */
final class CustodyCollector {

    /** Offers an attachment to another holder; see {@link HolderClient#offer}. */
    @FunctionalInterface
    interface Offers {
        CompletableFuture<Bytes> offer(PublicKey holder, Deposit deposit);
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

    /** Whether a node may copy an attachment that the register does not have yet. */
    boolean isOfferedTo(NodeId peer, Hash commitment) {
        ClassRules rules = openOffers.get(commitment);
        return rules != null && rules.isHeldBy(peer.key());
    }

    /**
     * Completes with the first signatures that suffice; the other holders go on copying. Fails with {@link LedgerBusyException}
     * when all have answered and too few have signed.
     */
    CompletableFuture<List<TransactionSignature>> collect(Deposit unsigned, ClassRules rules) {
        Signatures signatures = new Signatures(unsigned, rules);
        openOffers.put(unsigned.commitment(), rules);
        CompletableFuture<?>[] answers =
                rules.present().stream().map(signatures::ask).toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(answers).whenComplete((answered, failure) -> {
            openOffers.remove(unsigned.commitment());
            signatures.end();
        });
        return signatures.enough;
    }

    /** The answers to one offer. */
    private final class Signatures {

        private final Deposit deposit;
        private final ClassRules rules;
        private final byte[] message;
        private final Map<PublicKey, TransactionSignature> signed = new ConcurrentSkipListMap<>();
        private final Queue<String> refusals = new ConcurrentLinkedQueue<>();
        private final CompletableFuture<List<TransactionSignature>> enough = new CompletableFuture<>();

        Signatures(Deposit deposit, ClassRules rules) {
            this.deposit = deposit;
            this.rules = rules;
            this.message = deposit.message(chainId).toArray();
        }

        CompletableFuture<?> ask(Custodian holder) {
            if (holder.node().equals(nodeKey.publicKey())) {
                add(holder, nodeKey.sign(message));
                return Steps.done();
            }
            return peers.offer(holder.node(), deposit).whenComplete((signature, failure) -> {
                if (failure != null) {
                    refusals.add(holder.organisation() + ": "
                            + Steps.causeOf(failure).getMessage());
                } else if (!enough.isDone()) {
                    verifyAndAdd(holder, signature);
                }
            });
        }

        private void verifyAndAdd(Custodian holder, Bytes signature) {
            if (verifier.verify(holder.node(), message, signature)) {
                add(holder, signature);
            } else {
                refusals.add(holder.organisation() + ": its signature is wrong");
            }
        }

        private void add(Custodian holder, Bytes signature) {
            signed.put(holder.node(), new TransactionSignature(holder.node(), signature));
            if (rules.isCustody(signed.keySet(), deposit.terms().dataClass().organisation())) {
                enough.complete(List.copyOf(signed.values()));
            }
        }

        /** Has no effect if enough holders have signed. */
        void end() {
            LedgerBusyException tooFew = new LedgerBusyException("too few holders took the attachment " + refusals);
            if (signed.keySet().stream().anyMatch(holder -> !holder.equals(nodeKey.publicKey()))) {
                tooFew.initCause(new CopiesLeftException());
            }
            enough.completeExceptionally(tooFew);
        }
    }
}
