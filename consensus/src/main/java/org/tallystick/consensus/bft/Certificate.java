package org.tallystick.consensus.bft;

import java.util.List;
import org.tallystick.model.ValidatorSet;

/**
 * A set of votes for one subject. The caller must verify the quorum and the signatures.
 *
 * @param subject the subject of all votes
 * @param votes by ascending validator, each validator once
 */
record Certificate(Subject subject, List<Vote> votes) implements Item {
    Certificate {
        votes = List.copyOf(votes);
        int last = -1;
        for (Vote vote : votes) {
            if (vote.validator() <= last || !vote.subject().equals(subject)) {
                throw new IllegalArgumentException("certificate votes must have the same subject and be sorted");
            }
            last = vote.validator();
        }
    }

    VoteKind kind() {
        return subject.kind();
    }

    long view() {
        return subject.view();
    }

    /** Whether the signers hold a quorum of the voting power. */
    boolean hasQuorum(ValidatorSet validators) {
        long power = 0;
        for (Vote vote : votes) {
            power += validators.power(vote.validator());
        }
        return power >= validators.quorum();
    }

    /** Returns the given validator's vote, or null. */
    Vote of(int validator) {
        for (Vote vote : votes) {
            if (vote.validator() == validator) {
                return vote;
            }
        }
        return null;
    }
}
