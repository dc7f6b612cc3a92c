package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Casts this validator's votes. Safety rests on two restrictions, both enforced here: in one view, a validator notarizes at most
 * one block, and never votes both nullify and finalize.
 *
 * <p>Each vote is journaled with the block and certificates that it refers to before it is sent (rule: durable before sent). The
 * view's slot records it, even across restarts, so it is cast only once.
 */
final class Voter {
    private final Core core;
    private final ParentRule parents;
    private final BackdatingRule backdating;
    private BftMessageValidator messageValidator;

    Voter(Core core, ParentRule parents, BackdatingRule backdating) {
        this.core = core;
        this.parents = parents;
        this.backdating = backdating;
    }

    /** Sets the component that counts votes. It depends on this one through the {@link Certifier}, so it is created later. */
    void setMessageValidator(BftMessageValidator messageValidator) {
        this.messageValidator = messageValidator;
    }

    /**
     * Simplex, Chan and Pass 2023, protocol for iteration h, step "vote"; rule: Notarize. Votes at most once per view, for the
     * leader's first valid proposal, and never after voting nullify.
     */
    void notarize() {
        ViewSlot slot = core.views().peek(core.views().current());
        if (slot == null || slot.proposal() == null || !slot.proposalVerified() || !mayNotarize(slot)) {
            return;
        }
        ProposedBlock block = core.blocks().get(slot.proposal().block().hash());
        if (block == null
                || !isVerified(slot, block)
                || !parents.allows(slot.view(), block)
                || isNeedlesslyEmpty(block.header())
                || !backdating.admit(slot, block)) {
            return;
        }
        // Use the validated copy: the proposal may first have arrived with a different body.
        BftProposal proposal = slot.proposal().with(block);
        Vote vote = core.committee().sign(proposal.subject());
        slot.setProposal(proposal, /* verified= */ true);
        core.journal().write(slot.view(), List.of(vote, proposal));
        core.out().broadcast(List.of(vote));
        slot.setOwn(vote);
        count(vote);
    }

    /** Proposes this leader's block; the proposal doubles as its notarize vote. */
    void propose(ViewSlot slot, long parentView, ProposedBlock block) {
        BlockHeader header = block.header();
        Vote vote = core.committee().sign(Subject.notarize(slot.view(), header.height(), block.hash()));
        BftProposal proposal = new BftProposal(slot.view(), parentView, block, vote.signature());
        core.journal().write(slot.view(), List.of(proposal));
        core.out().broadcast(List.of(proposal));
        slot.setOwn(vote);
        slot.setProposal(proposal, /* verified= */ true);
        count(vote);
    }

    /**
     * Simplex, Chan and Pass 2023, protocol for iteration h, step "timer fires"; rule: Nullify. Allowed after this validator's
     * notarize vote, but not after its finalize vote.
     */
    void nullify() {
        ViewSlot slot = core.views().currentSlot();
        if (!core.isOpenForNullify(slot)
                || slot.certified()
                || slot.own(VoteKind.NULLIFY) != null
                || slot.own(VoteKind.FINALIZE) != null) {
            return;
        }
        Vote vote = core.committee().sign(Subject.nullify(slot.view()));
        core.journal().write(slot.view(), List.of(vote));
        core.out().broadcast(List.of(vote));
        slot.setOwn(vote);
        if (core.readyTransactions() > 0) {
            core.out().emit(new Effect.RebroadcastPending()); // the leader may not have received them
        }
        count(vote);
    }

    /**
     * Simplex, Chan and Pass 2023, protocol for iteration h, step "finalize"; rule: Certificates. A validator that sees a
     * view's notarization, even after leaving it, votes finalize if it never nullified the view. It does so even if it
     * cannot reproduce the block: a quorum has, and this validator can rejoin only once the block is final.
     *
     * @return the vote, which the caller journals with the notarization, and sends; null when there is none
     */
    Vote finalizeVote(ViewSlot slot) {
        Certificate notarization = slot.certificate(VoteKind.NOTARIZE);
        if (notarization == null
                || !core.isOpen(slot)
                || slot.view() <= core.views().decided()
                || slot.own(VoteKind.FINALIZE) != null
                || slot.own(VoteKind.NULLIFY) != null) {
            return null;
        }
        Subject subject = notarization.subject();
        return core.committee().sign(Subject.finalize(subject.view(), subject.height(), subject.block()));
    }

    /** The items to journal for a finalize vote: the vote, and its block unless already journaled. */
    List<Item> withBlock(ViewSlot slot, Vote vote) {
        List<Item> items = new ArrayList<>(3);
        items.add(vote);
        Hash block = vote.subject().block();
        Vote notarized = slot.own(VoteKind.NOTARIZE);
        boolean journaled = notarized != null && notarized.subject().block().equals(block);
        if (!journaled && core.blocks().holds(block)) {
            items.add(new Item.BlockReply(core.blocks().get(block)));
        }
        return items;
    }

    /** Casts finalize votes that were enabled by something other than a new notarization. */
    void finalizeLate() {
        if (!core.isVoting() || !core.views().hasUnfinal()) {
            return;
        }
        for (ViewSlot slot : List.copyOf(core.views().above(core.views().decided()))) {
            Vote vote = finalizeVote(slot);
            if (vote != null) {
                core.journal().write(slot.view(), withBlock(slot, vote));
                core.out().broadcast(List.of(vote));
                recordFinalizeVote(slot, vote);
            }
        }
    }

    /** Records and counts this validator's finalize vote, which the caller has journaled and sent. */
    void recordFinalizeVote(ViewSlot slot, Vote vote) {
        slot.setOwn(vote);
        count(vote);
    }

    /**
     * Adds this validator's vote to its view's tally, like a peer's vote once its signature is verified. The vote that completes
     * a quorum turns the tally into a certificate, which goes to {@link Certifier#add}. So the view may change during this call.
     */
    private void count(Vote vote) {
        messageValidator.count(vote);
    }

    private boolean mayNotarize(ViewSlot slot) {
        return core.isOpen(slot)
                && !slot.certified()
                && slot.own(VoteKind.NOTARIZE) == null
                && slot.own(VoteKind.NULLIFY) == null;
    }

    /** Whether this validator has found a block valid, or may rely on an honest one for the part that it could not confirm. */
    private boolean isVerified(ViewSlot slot, ProposedBlock block) {
        return core.blocks().isValid(block.hash())
                || mayVoteAheadOfClock(slot, block)
                || mayVoteWithoutExecuting(slot, block);
    }

    /**
     * Rule: Slow clock. The others refuse this validator's timestamps as backdated, so it must yield if they need its vote. Ledger
     * time never moves back, so it yields late, and only to the largest support that some leader of every quorum can reach.
     */
    private boolean mayVoteAheadOfClock(ViewSlot slot, ProposedBlock block) {
        Committee committee = core.committee();
        return core.blocks().isUntimely(block.hash())
                && slot.support() >= committee.quorum() - committee.maxFaulty()
                && core.views().nullifiedSinceDecided() >= committee.size();
    }

    /**
     * Rule: Outvoted. Helps to finalize a notarized block that this validator cannot reproduce, so that it can rejoin. More than f
     * votes include one of an honest validator that has checked the proposal in full. The proposal must add no transaction, so
     * every final transaction still has a quorum that voted for its result.
     */
    private boolean mayVoteWithoutExecuting(ViewSlot slot, ProposedBlock block) {
        if (!core.blocks().isUnreproduced(block.hash())) {
            return false;
        }
        boolean isProposedAgain = core.views().viewOf(block.hash()) >= 0;
        boolean isEmptyChild = block.header().transactionCount() == 0
                && !parents.isKnownFinal(block.header().parent());
        return (isProposedAgain || isEmptyChild) && slot.hasHonestSupport(core.committee());
    }

    /** Rule: The last block. An empty block on a parent known final needs a failed view, a heartbeat or an epoch's end. */
    private boolean isNeedlesslyEmpty(BlockHeader header) {
        boolean wanted =
                core.blocks().leadsToBoundary(header.parent()) || core.views().hasUndecidedView();
        if (header.transactionCount() > 0 || wanted || !parents.isKnownFinal(header.parent())) {
            return false;
        }
        return !parents.isHeartbeatDue(header);
    }
}
