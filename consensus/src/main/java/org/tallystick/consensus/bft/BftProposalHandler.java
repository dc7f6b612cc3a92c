package org.tallystick.consensus.bft;

import org.tallystick.model.BlockHeader;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ProposedBlock;

/** Admits proposals and blocks, a few at a time and only for nearby views. Standalone blocks are accepted only if requested. */
final class BftProposalHandler {
    private final Core core;
    private final BftSignatureChecks signatureChecks;
    private final BftMessageValidator votes;
    private final Fetcher fetcher;

    BftProposalHandler(Core core, BftSignatureChecks signatureChecks, BftMessageValidator votes, Fetcher fetcher) {
        this.core = core;
        this.signatureChecks = signatureChecks;
        this.votes = votes;
        this.fetcher = fetcher;
    }

    /** A leader's proposal, which is also its notarize vote. */
    void proposal(BftProposal proposal, NodeId from) {
        Committee committee = core.committee();
        ViewTable views = core.views();
        ProposedBlock block = proposal.block();
        int leader = committee.leader(proposal.view());
        if (!fits(block)) {
            return;
        }
        reply(block, from); // the node may be waiting for this block
        if (proposal.view() < views.current() && views.viewOf(block.hash()) == proposal.view()) {
            core.blocks()
                    .offer(
                            block,
                            true,
                            false,
                            committee.indexOf(from)); // its certificate, and perhaps its child's, overtook it
        }
        if (proposal.view() < views.current() || proposal.view() > views.current() + Limits.PROPOSAL_WINDOW) {
            return;
        }
        Vote vote = proposal.vote(leader);
        if (leader == committee.self() || !mayBeProposedBy(leader, block.header())) {
            votes.vote(vote, from); // for the lost journal guard, or for the record
            return;
        }
        ViewSlot slot = views.at(proposal.view());
        BftProposal first = slot.proposal();
        if (first != null && !first.block().hash().equals(block.hash())) {
            votes.vote(vote, from); // a second proposal counts only as evidence
        } else if (first != null && slot.proposalVerified()) {
            core.blocks()
                    .offer(
                            block,
                            slot.notarized() != null,
                            committee.node(leader).equals(from),
                            committee.indexOf(from));
        } else {
            admit(slot, proposal, vote, from);
        }
    }

    /** Rule: Epochs. Only the boundary block may be proposed by a validator other than its builder; the voter checks when. */
    private boolean mayBeProposedBy(int leader, BlockHeader header) {
        Committee committee = core.committee();
        return header.proposer().equals(committee.key(leader))
                || (BftBlockTree.isBoundary(header)
                        && committee.validators().indexOf(header.proposer()).isPresent());
    }

    private void admit(ViewSlot slot, BftProposal proposal, Vote vote, NodeId from) {
        BftVoteTally tally = slot.tally(VoteKind.NOTARIZE);
        boolean direct = core.committee().node(vote.validator()).equals(from);
        Vote known = tally.find(vote);
        if (known != null) {
            store(slot, proposal.signed(known.signature()), true, from);
        } else if (votes.isBeingVerified(vote, from) || check(slot, proposal, vote, from, direct)) {
            if (direct && slot.proposal() == null && !slot.leaderForged()) {
                // It came directly from the leader, so start validating the block optimistically.
                store(slot, proposal, false, from);
            }
        }
    }

    private boolean check(ViewSlot slot, BftProposal proposal, Vote vote, NodeId from, boolean direct) {
        BftVoteTally tally = slot.tally(VoteKind.NOTARIZE);
        if (!slot.startProposalCheck(direct)) {
            return false;
        }
        tally.startCheck(vote);
        boolean started = signatureChecks.check(vote, from, good -> {
            tally.endCheck(vote);
            slot.endProposalCheck(direct);
            if (good && slot.proposal() == null) {
                store(slot, proposal, true, from);
            } else if (!good && direct) {
                slot.setLeaderForged();
            }
            votes.onVerified(vote, good);
        });
        if (!started) {
            tally.endCheck(vote);
            slot.endProposalCheck(direct);
        }
        return started;
    }

    private void store(ViewSlot slot, BftProposal proposal, boolean verified, NodeId from) {
        if (slot.view() >= core.views().current()) {
            slot.setProposal(proposal, verified);
            int sender = core.committee().indexOf(from);
            core.blocks()
                    .offer(
                            proposal.block(),
                            slot.notarized() != null,
                            sender == core.committee().leader(slot.view()),
                            sender);
        }
    }

    /** Handles a requested or needed block, which its hash authenticates. */
    void reply(ProposedBlock block, NodeId from) {
        if (fits(block) && fetcher.wants(block.hash())) {
            core.blocks().certify(block.hash());
            core.blocks().offer(block, true, false, core.committee().indexOf(from));
        }
    }

    private boolean fits(ProposedBlock block) {
        return block.header().chainId().equals(core.committee().chainId())
                && block.header().engineFields().equals(core.committee().engineFields())
                && block.header().height() > core.views().headHeight();
    }
}
