package org.tallystick.consensus.bft;

import java.util.TreeMap;
import org.tallystick.spi.consensus.Effect;

/**
 * Detects equivocation in verified votes (rule: faults that can be proven). Notarize and nullify in one view is legal.
 * Nullifications outlive their view for a while, so that a contradicting finalization reveals equivocation.
 */
final class BftEquivocationDetector {
    private final Committee committee;
    private final BftMessageCodec codec;
    private final BftEffects out;
    private final TreeMap<Long, Certificate> archive = new TreeMap<>();

    BftEquivocationDetector(Committee committee, BftMessageCodec codec, BftEffects out) {
        this.committee = committee;
        this.codec = codec;
        this.out = out;
    }

    /** Compares a verified vote, before it is counted, with its validator's other votes in the same view. */
    void examine(ViewSlot slot, Vote vote) {
        Vote other = slot.tally(vote.kind()).conflicting(vote);
        if (other != null) {
            reportEquivocation(slot, doubleVoteKind(vote), other, vote);
        }
        if (vote.kind() == VoteKind.FINALIZE) {
            reportIfPresent(slot, slot.tally(VoteKind.NULLIFY).of(vote.validator()), vote);
        } else if (vote.kind() == VoteKind.NULLIFY) {
            reportIfPresent(slot, slot.tally(VoteKind.FINALIZE).of(vote.validator()), vote);
        }
    }

    private void reportIfPresent(ViewSlot slot, Vote other, Vote vote) {
        if (other != null) {
            reportEquivocation(slot, "finalize-and-nullify", other, vote);
        }
    }

    private String doubleVoteKind(Vote vote) {
        if (vote.kind() == VoteKind.FINALIZE) {
            return "two-finalize-votes";
        }
        return committee.leader(vote.view()) == vote.validator() ? "two-proposals" : "two-notarize-votes";
    }

    private void reportEquivocation(ViewSlot slot, String kind, Vote first, Vote second) {
        if (slot.markEquivocator(first.validator())) {
            emit(kind, first, second);
        }
    }

    private void emit(String kind, Vote first, Vote second) {
        out.emit(new Effect.ReportEquivocation(first.validator(), kind, codec.encode(first), codec.encode(second)));
    }

    /** Archives the nullification of a view that is being pruned. */
    void archive(ViewSlot slot) {
        Certificate nullification = slot.certificate(VoteKind.NULLIFY);
        if (nullification != null) {
            archive.put(slot.view(), nullification);
            if (archive.size() > Limits.ARCHIVED_VIEWS) {
                archive.pollFirstEntry();
            }
        }
    }

    /**
     * Has the node retain the certificate of a closed view that has none stored with a block (rule: Forks). Prefers a
     * nullification, because it conflicts with any finalization of that view on another branch.
     */
    void retainUnfinalized(ViewSlot slot) {
        retain(slot, false, VoteKind.NULLIFY, VoteKind.FINALIZE, VoteKind.NOTARIZE);
    }

    /** Has the node retain the notarization of the last final block. Only that conflicts with a notarization of another block. */
    void retainLastFinal(ViewSlot slot) {
        retain(slot, true, VoteKind.NOTARIZE);
    }

    private void retain(ViewSlot slot, boolean ofLastFinal, VoteKind... preferred) {
        if (slot == null) {
            return;
        }
        for (VoteKind kind : preferred) {
            if (slot.certificate(kind) != null) {
                out.emit(new Effect.KeepCertificate(codec.encode(slot.certificate(kind)), ofLastFinal));
                return;
            }
        }
    }

    /** Whether a finalization of a pruned view would conflict with an archived nullification. */
    boolean isArchived(long view) {
        return archive.containsKey(view);
    }

    /** Handles a verified finalization of a nullified view: validators that signed both certificates have equivocated. */
    void examineArchived(Certificate finalization) {
        Certificate nullification = archive.remove(finalization.view());
        if (nullification == null) {
            return;
        }
        for (Vote vote : finalization.votes()) {
            Vote other = nullification.of(vote.validator());
            if (other != null) {
                emit("finalize-and-nullify", other, vote);
            }
        }
    }
}
