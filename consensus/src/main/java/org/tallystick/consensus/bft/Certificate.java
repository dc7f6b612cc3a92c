package org.tallystick.consensus.bft;

import java.util.List;
import org.tallystick.model.ValidatorSet;

/**
 * Votes of several validators that say the same. Whether they are enough, and genuine, is for the reader to check.
 *
 * @param subject what all of them say
 * @param votes by ascending validator, each validator once
 */
record Certificate(Subject subject, List<Vote> votes) implements Item {
    Certificate {
        votes = List.copyOf(votes);
        int last = -1;
        for (Vote vote : votes) {
            if (vote.validator() <= last || !vote.subject().equals(subject)) {
                throw new IllegalArgumentException("the votes of a certificate say the same and are sorted");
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

    /** Whether its signers hold a quorum of the power. */
    boolean hasQuorum(ValidatorSet validators) {
        long power = 0;
        for (Vote vote : votes) {
            power += validators.power(vote.validator());
        }
        return power >= validators.quorum();
    }

    /** The vote of a validator in it, or null. */
    Vote of(int validator) {
        for (Vote vote : votes) {
            if (vote.validator() == validator) {
                return vote;
            }
        }
        return null;
    }
}
