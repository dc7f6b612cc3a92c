package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;

/**
 * A block is final when a quorum has cast finalize votes for that exact block: distinct validators with voting power q, and the
 * same chain, epoch, height and hash. A notarization never proves finality.
 */
final class BftFinalityVerifier implements FinalityVerifier {
    @Override
    public boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures) {
        if (validators.epoch() > Limits.MAX_EPOCH
                || !header.chainId().equals(chainId)
                || !header.engineFields().equals(Committee.engineFields(validators.epoch()))) {
            return false;
        }
        Certificate proof = read(new BftMessageCodec(chainId, validators.epoch(), validators.size()), certificate);
        if (proof == null
                || proof.kind() != VoteKind.FINALIZE
                || proof.subject().height() != header.height()
                || !proof.subject().block().equals(hash)
                || !proof.hasQuorum(validators)) {
            return false;
        }
        Bytes message = Bytes.wrap(proof.subject().signedMessage(chainId, validators.epoch()));
        return signatures.allValid(proof.votes().stream()
                .map(vote -> new SignatureCheck(validators.get(vote.validator()).key(), message, vote.signature()))
                .toList());
    }

    @Override
    public List<Integer> signers(Hash chainId, ValidatorSet validators, Bytes certificate) {
        Certificate proof = read(new BftMessageCodec(chainId, validators.epoch(), validators.size()), certificate);
        List<Integer> signers = new ArrayList<>();
        for (Vote vote : proof == null ? List.<Vote>of() : proof.votes()) {
            signers.add(vote.validator());
        }
        return Collections.unmodifiableList(signers);
    }

    /** Decodes a block certificate, which is a message with a single certificate item. Returns null for any other input. */
    static Certificate read(BftMessageCodec codec, Bytes certificate) {
        try {
            Envelope envelope = codec.decode(certificate);
            return !envelope.repeat()
                            && envelope.items().size() == 1
                            && envelope.items().get(0) instanceof Certificate only
                    ? only
                    : null;
        } catch (MalformedException e) {
            return null; // reported through the result
        }
    }
}
