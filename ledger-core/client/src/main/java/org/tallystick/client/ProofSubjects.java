package org.tallystick.client;

import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.client.VerifiedBranch.BlockId;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/** Finds out what a proof is about. Nothing here verifies it. */
final class ProofSubjects {
    private ProofSubjects() {}

    static boolean isOfState(Subject subject) {
        return subject instanceof Subject.ValueOf || subject instanceof Subject.AnswerTo;
    }

    static boolean contains(Proof proof, BlockId block) {
        return block.height() == 0 || proof.blockAt(block.height()).equals(Optional.of(block.hash()));
    }

    /** A valid proof of something else, or of an older state than the client has seen, is no answer. */
    static boolean shows(Proof proof, Subject subject, long minHeight) {
        long height = proof.subject().height();
        if (subject instanceof Subject.BlockAt block) {
            return height == block.height();
        } else if (subject instanceof Subject.TransactionWith sent) {
            return receiptIn(proof, sent.id()).isPresent()
                    && claims(proof, Claim.Included.class)
                            .anyMatch(claim -> TransactionCodec.id(
                                            claim.transaction().body())
                                    .equals(sent.id()));
        } else if (subject instanceof Subject.ReceiptOf receipt) {
            return receiptIn(proof, receipt.id()).isPresent();
        } else if (subject instanceof Subject.ValueOf value) {
            return height >= minHeight
                    && claims(proof, Claim.Held.class)
                            .anyMatch(held -> held.space().equals(value.space())
                                    && held.key().equals(value.key()));
        } else if (subject instanceof Subject.HistoryOf history) {
            return claims(proof, Claim.Continues.class).anyMatch(claim -> claim.size() == history.height());
        }
        return subject instanceof Subject.Epochs || height >= minHeight;
    }

    static <C extends Claim> Stream<C> claims(Proof proof, Class<C> type) {
        return proof.claims().stream().filter(type::isInstance).map(type::cast);
    }

    static Optional<Receipt> receiptIn(Proof proof, Hash id) {
        return claims(proof, Claim.Ended.class)
                .map(Claim.Ended::receipt)
                .filter(receipt -> receipt.transactionId().equals(id))
                .findFirst();
    }
}
