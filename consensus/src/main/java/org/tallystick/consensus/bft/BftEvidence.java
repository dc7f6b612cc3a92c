package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EvidenceVerifier;

/**
 * Verifies evidence of equivocation, from two messages and the validators of their epoch. It covers two different notarize
 * votes or proposals, two different finalize votes, or finalize and nullify, of one view (rule: Faults that can be proven).
 * Notarize and nullify of one view is legal. Stateless.
 */
final class BftEvidence implements EvidenceVerifier {
    /** Two different blocks proposed in the view that the validator led. */
    public static final String TWO_PROPOSALS = "two-proposals";

    /** Two different blocks notarized in one view. */
    public static final String TWO_NOTARIZE_VOTES = "two-notarize-votes";

    /** Two different blocks finalized in one view. */
    public static final String TWO_FINALIZE_VOTES = "two-finalize-votes";

    /** A view both finalized and nullified. */
    public static final String FINALIZE_AND_NULLIFY = "finalize-and-nullify";

    /** Creates the verifier. */
    public BftEvidence() {}

    @Override
    public boolean proves(Evidence evidence, ValidatorSet validators, SignatureVerifier signatures) {
        if (validators.epoch() != evidence.epoch() || evidence.epoch() > Limits.MAX_EPOCH) {
            return false;
        }
        BftMessageCodec codec = new BftMessageCodec(evidence.chainId(), evidence.epoch(), validators.size());
        Optional<Vote> first = vote(codec, evidence.first());
        Optional<Vote> second = vote(codec, evidence.second());
        if (first.isEmpty()
                || second.isEmpty()
                || first.get().validator() != second.get().validator()) {
            return false;
        }
        int validator = first.get().validator();
        int leader = new LeaderSchedule(validators).leader(first.get().view());
        Optional<String> kind = equivocationKind(first.get(), second.get(), leader == validator);
        PublicKey key = validators.get(validator).key();
        return kind.isPresent()
                && kind.get().equals(evidence.kind())
                && key.equals(evidence.validator())
                && hasValidSignature(evidence, first.get(), key, signatures)
                && hasValidSignature(evidence, second.get(), key, signatures);
    }

    @Override
    public Optional<Round> roundOf(Bytes certificate) {
        long view = BftMessageCodec.viewOfCertificate(certificate);
        return view < 0 ? Optional.empty() : Optional.of(new Round(BftMessageCodec.epochOf(certificate), view));
    }

    @Override
    public List<Evidence> conflicts(Hash chainId, ValidatorSet validators, Bytes one, Bytes other) {
        BftMessageCodec codec = new BftMessageCodec(chainId, validators.epoch(), validators.size());
        Certificate first = BftFinalityVerifier.read(codec, one);
        Certificate second = BftFinalityVerifier.read(codec, other);
        if (first == null || second == null) {
            return List.of();
        }
        int leader = new LeaderSchedule(validators).leader(first.view());
        List<Evidence> found = new ArrayList<>();
        for (Vote vote : first.votes()) {
            Vote opposed = second.of(vote.validator());
            if (opposed != null) {
                PublicKey key = validators.get(vote.validator()).key();
                equivocationKind(vote, opposed, vote.validator() == leader)
                        .map(kind -> Evidence.of(
                                chainId,
                                BftEngine.NAME,
                                validators.epoch(),
                                key,
                                kind,
                                codec.encode(vote),
                                codec.encode(opposed)))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<Vote> vote(BftMessageCodec codec, Bytes message) {
        try {
            Envelope envelope = codec.decode(message);
            return !envelope.repeat()
                            && envelope.items().size() == 1
                            && envelope.items().get(0) instanceof Vote only
                    ? Optional.of(only)
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty(); // reported through the result
        }
    }

    /** Returns the kind of equivocation, if any, that two votes from one validator prove. Their order is irrelevant. */
    static Optional<String> equivocationKind(Vote first, Vote second, boolean leading) {
        if (first.view() != second.view() || first.subject().equals(second.subject())) {
            return Optional.empty();
        }
        if (first.kind() == second.kind()) {
            return switch (first.kind()) {
                case NOTARIZE -> Optional.of(leading ? TWO_PROPOSALS : TWO_NOTARIZE_VOTES);
                case FINALIZE -> Optional.of(TWO_FINALIZE_VOTES);
                case NULLIFY -> Optional.empty();
            };
        }
        boolean finalized = first.kind() == VoteKind.FINALIZE || second.kind() == VoteKind.FINALIZE;
        boolean nullified = first.kind() == VoteKind.NULLIFY || second.kind() == VoteKind.NULLIFY;
        return finalized && nullified ? Optional.of(FINALIZE_AND_NULLIFY) : Optional.empty();
    }

    private static boolean hasValidSignature(
            Evidence evidence, Vote vote, PublicKey key, SignatureVerifier signatures) {
        byte[] message = vote.subject().signedMessage(evidence.chainId(), evidence.epoch());
        return signatures.verify(key, message, vote.signature());
    }
}
