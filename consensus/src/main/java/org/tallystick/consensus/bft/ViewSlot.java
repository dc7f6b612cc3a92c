package org.tallystick.consensus.bft;

import java.util.HashSet;
import java.util.Set;

/** The votes, certificates and proposal of a view. */
final class ViewSlot {
    private final long view;
    private final BftVoteTally[] tallies = new BftVoteTally[VoteKind.values().length];
    private final Vote[] own = new Vote[VoteKind.values().length];
    private final Set<Integer> equivocators = new HashSet<>();
    private BftProposal proposal;
    private boolean proposalVerified;
    private boolean leaderForged;
    private boolean rejected;
    private boolean checkingDirect;
    private boolean checkingRelayed;

    ViewSlot(long view) {
        this.view = view;
        for (int i = 0; i < tallies.length; i++) {
            tallies[i] = new BftVoteTally();
        }
    }

    long view() {
        return view;
    }

    /** Whether the view failed because of its block's content, not because of a delay. */
    boolean isRejected() {
        return rejected;
    }

    void setRejected() {
        rejected = true;
    }

    BftVoteTally tally(VoteKind kind) {
        return tallies[kind.ordinal()];
    }

    Certificate certificate(VoteKind kind) {
        return tallies[kind.ordinal()].certificate();
    }

    /** This node's vote of the given kind, or null. */
    Vote own(VoteKind kind) {
        return own[kind.ordinal()];
    }

    void setOwn(Vote vote) {
        own[vote.kind().ordinal()] = vote;
    }

    /** The subject notarized in this view. A finalization counts too, since honest validators sign it only after a notarization. */
    Subject notarized() {
        Certificate shown = certificate(VoteKind.NOTARIZE);
        if (shown == null) {
            shown = certificate(VoteKind.FINALIZE);
        }
        return shown == null ? null : shown.subject();
    }

    boolean nullified() {
        return certificate(VoteKind.NULLIFY) != null;
    }

    boolean certified() {
        return nullified() || notarized() != null;
    }

    /** The first proposal received from the leader, or null. */
    BftProposal proposal() {
        return proposal;
    }

    /** Whether the proposal's signature has been verified. */
    boolean proposalVerified() {
        return proposalVerified;
    }

    /**
     * Marks a proposal, with its body, as awaiting signature verification. At most one direct and one relayed proposal can be
     * pending at a time; returns false if one already is.
     */
    boolean startProposalCheck(boolean direct) {
        if (direct ? checkingDirect : checkingRelayed) {
            return false;
        }
        setProposalCheck(direct, true);
        return true;
    }

    void endProposalCheck(boolean direct) {
        setProposalCheck(direct, false);
    }

    private void setProposalCheck(boolean direct, boolean checking) {
        if (direct) {
            checkingDirect = checking;
        } else {
            checkingRelayed = checking;
        }
    }

    /** Whether the leader's own node has sent a proposal with an invalid signature. */
    boolean leaderForged() {
        return leaderForged;
    }

    void setLeaderForged() {
        leaderForged = true;
    }

    /** Marks the proposal as verified, after the leader's matching vote was. */
    void confirm(Vote vote) {
        if (proposal != null && !proposalVerified && proposal.subject().equals(vote.subject())) {
            proposal = proposal.signed(vote.signature());
            proposalVerified = true;
        }
    }

    /** Discards the proposal if it has this invalid signature, and returns whether it did. */
    boolean rejectProposal(Vote vote) {
        boolean same = proposal != null
                && !proposalVerified
                && proposal.subject().equals(vote.subject())
                && proposal.signature().equals(vote.signature());
        if (same) {
            dropProposal();
        }
        return same;
    }

    /** Discards the proposal and its block. */
    void dropProposal() {
        proposal = null;
        proposalVerified = false;
    }

    void setProposal(BftProposal first, boolean verified) {
        proposal = first;
        proposalVerified = verified;
    }

    /** Whether a validator has voted in this view. */
    boolean hasVoted(int validator) {
        for (BftVoteTally tally : tallies) {
            if (tally.of(validator) != null) {
                return true;
            }
        }
        return false;
    }

    /** Whether the voting power that has voted in this view exceeds the fault threshold. */
    boolean hasHonestVote(Committee committee) {
        long faulty = committee.maxFaulty();
        long votes = 0;
        for (BftVoteTally tally : tallies) {
            votes += tally.power();
        }
        long voices = 0;
        for (int i = 0; i < committee.size() && votes > faulty; i++) { // runs after each event, so exit early
            voices += hasVoted(i) ? committee.power(i) : 0;
            if (voices > faulty) {
                return true;
            }
        }
        return false;
    }

    /** The voting power that has voted for the proposal. */
    long support() {
        return tally(VoteKind.NOTARIZE).power(proposal.subject());
    }

    /** Whether the voting power that has voted for the proposal exceeds the fault threshold. */
    boolean hasHonestSupport(Committee committee) {
        return support() > committee.maxFaulty();
    }

    /** Marks a validator as an equivocator; false if it was already marked. */
    boolean markEquivocator(int validator) {
        return equivocators.add(validator);
    }
}
