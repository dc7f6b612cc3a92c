package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.model.NodeId;

/** The verified votes of one kind in one view. */
final class BftVoteTally {
    /** Maximum number of subjects per validator; further votes are ignored. */
    private static final int MAX_SUBJECTS_PER_VALIDATOR = 2;

    private static final int MAX_PARKED = 8;

    /** Votes by validator index; at most one per validator. */
    private static final class Ballots {
        private Vote[] votes = new Vote[8];

        Vote of(int validator) {
            return validator < votes.length ? votes[validator] : null;
        }

        void put(int validator, Vote vote) {
            if (validator >= votes.length) {
                votes = Arrays.copyOf(votes, Math.max(2 * votes.length, validator + 1));
            }
            votes[validator] = vote;
        }
    }

    /** The votes for one subject. */
    private static final class Group {
        private final Subject subject;
        private final Ballots ballots = new Ballots();
        private long power;

        Group(Subject subject) {
            this.subject = subject;
        }
    }

    private final List<Group> groups = new ArrayList<>(1);
    private final Ballots pending = new Ballots();
    private final Set<Vote> furtherPending = new HashSet<>(0); // from validators that already have a pending vote
    private final Map<NodeId, Certificate> parked = new LinkedHashMap<>();
    private final Map<Integer, Vote> retries = new LinkedHashMap<>(0);
    private Certificate certificate;

    /** Adds a verified vote with its validator's voting power. Returns false for a duplicate. */
    boolean add(Vote vote, long power) {
        Group group = group(vote.subject());
        if (group == null) {
            group = new Group(vote.subject());
            groups.add(group);
        }
        if (group.ballots.of(vote.validator()) != null) {
            return false;
        }
        group.ballots.put(vote.validator(), vote);
        group.power += power;
        return true;
    }

    /** A verified vote of the same validator for a different subject, or null. */
    Vote conflicting(Vote vote) {
        for (Group group : groups) {
            Vote other = group.ballots.of(vote.validator());
            if (other != null && !group.subject.equals(vote.subject())) {
                return other;
            }
        }
        return null;
    }

    /** Any verified vote of the validator, or null. */
    Vote of(int validator) {
        for (Group group : groups) {
            Vote vote = group.ballots.of(validator);
            if (vote != null) {
                return vote;
            }
        }
        return null;
    }

    boolean has(Vote vote) {
        return find(vote) != null;
    }

    /** The verified vote of the same validator for the same subject, or null. Its signature may differ. */
    Vote find(Vote vote) {
        Group group = group(vote.subject());
        return group == null ? null : group.ballots.of(vote.validator());
    }

    /** Whether the validator has reached its limit of subjects. */
    boolean exhausted(int validator) {
        int subjects = 0;
        for (Group group : groups) {
            if (group.ballots.of(validator) != null) {
                subjects++;
            }
        }
        return subjects >= MAX_SUBJECTS_PER_VALIDATOR;
    }

    /** The power of all verified votes, for any subject. */
    long power() {
        long power = 0;
        for (Group group : groups) {
            power += group.power;
        }
        return power;
    }

    /** The power of the verified votes for a subject. */
    long power(Subject subject) {
        Group group = group(subject);
        return group == null ? 0 : group.power;
    }

    /** The subjects of the verified votes. */
    List<Subject> subjects() {
        return groups.stream().map(group -> group.subject).toList();
    }

    /** Builds a certificate from the first votes that form a quorum. */
    Certificate assemble(Subject subject, Committee committee) {
        List<Vote> votes = new ArrayList<>(committee.size());
        long lacking = committee.quorum();
        for (Vote vote : group(subject).ballots.votes) {
            if (vote != null && lacking > 0) {
                votes.add(vote);
                lacking -= committee.power(vote.validator());
            }
        }
        return new Certificate(subject, votes);
    }

    /** The certificate of this kind and view, or null. */
    Certificate certificate() {
        return certificate;
    }

    void certify(Certificate known) {
        certificate = known;
        parked.clear();
    }

    /** Marks for retry a vote that arrived from its own validator while it was being verified. One per validator. */
    void markForRetry(Vote vote) {
        retries.put(vote.validator(), vote);
    }

    /** Removes and returns the votes marked for retry that have not been verified. */
    List<Vote> takeRetries() {
        List<Vote> left = retries.values().stream().filter(vote -> !has(vote)).toList();
        retries.clear();
        return left;
    }

    /** Marks a vote's signature check as in progress. Returns false if the same vote is already being checked. */
    boolean startCheck(Vote vote) {
        Vote other = pending.of(vote.validator());
        if (other == null) {
            if (!furtherPending.isEmpty() && furtherPending.contains(vote)) {
                return false;
            }
            pending.put(vote.validator(), vote);
            return true;
        }
        return !other.equals(vote) && furtherPending.add(vote);
    }

    void endCheck(Vote vote) {
        if (vote.equals(pending.of(vote.validator()))) {
            pending.put(vote.validator(), null);
        } else {
            furtherPending.remove(vote);
        }
    }

    boolean isPending(Vote vote) {
        return vote.equals(pending.of(vote.validator())) || furtherPending.contains(vote);
    }

    /**
     * Parks a certificate until in-flight checks finish, which may make verifying it unnecessary. Holds one per sender for a
     * few senders, so forged certificates cannot evict a genuine one.
     */
    void park(NodeId from, Certificate waiting) {
        if (parked.size() < MAX_PARKED) {
            parked.putIfAbsent(from, waiting);
        }
    }

    /** Drops a parked certificate that contains an invalid signature. */
    void discard(NodeId from, Certificate invalid) {
        parked.remove(from, invalid);
    }

    /** Removes and returns the parked certificates, by sender. */
    Map<NodeId, Certificate> takeParked() {
        Map<NodeId, Certificate> taken = new LinkedHashMap<>(parked);
        parked.clear();
        return taken;
    }

    private Group group(Subject subject) {
        for (Group group : groups) {
            if (group.subject.equals(subject)) {
                return group;
            }
        }
        return null;
    }
}
