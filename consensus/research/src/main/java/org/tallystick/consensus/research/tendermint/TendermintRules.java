package org.tallystick.consensus.research.tendermint;

import java.util.List;
import java.util.Optional;
import org.tallystick.consensus.toolkit.ProtocolRules;
import org.tallystick.consensus.toolkit.Replica;
import org.tallystick.consensus.toolkit.VoteSet;
import org.tallystick.consensus.toolkit.VoteStatement;
import org.tallystick.spi.consensus.ViewId;

/**
 * Algorithm 1 of the Tendermint paper, whose line numbers the comments cite. The paper's variables are derived: the step and the
 * lock from what this validator has signed, and the valid value from the collected prevotes. A proposal's reference is its valid
 * round. A polka is a quorum of prevotes for one value.
 */
final class TendermintRules extends ProtocolRules {

    static final String PROPOSAL = "proposal";
    static final String PREVOTE = "prevote";
    static final String PRECOMMIT = "precommit";
    static final List<String> KINDS = List.of(PROPOSAL, PREVOTE, PRECOMMIT);

    private static final long NO_ROUND = -1;

    /** The prevote and precommit timeouts, as a multiple of the propose timeout. */
    private static final double VOTE_TIMEOUT = 0.5;

    TendermintRules(Replica replica) {
        super(replica);
    }

    @Override
    protected void apply() {
        pacemaker.enter(new ViewId(replica.head().height() + 1, 0)); // lines 52-54
        skipToLaterRound();
        ViewId round = pacemaker.view();
        if (replica.isLeader(round) && !signed.has(PROPOSAL, round)) {
            propose(round);
        }
        if (!signed.has(PREVOTE, round)) {
            prevote(round);
        } else if (!signed.has(PRECOMMIT, round)) {
            precommit(round);
        }
        if (votes.count(PRECOMMIT, round) >= quorum && pacemaker.hasExpired(PRECOMMIT, VOTE_TIMEOUT)) {
            pacemaker.enter(round.next()); // lines 47-48 and 65-67
        }
    }

    /** Lines 55-56: f + 1 validators are in a later round. */
    private void skipToLaterRound() {
        for (ViewId later : votes.viewsDownTo(pacemaker.view().next())) {
            if (later.height() == pacemaker.view().height() && votes.count(later, any -> true) > f) {
                pacemaker.enter(later);
            }
        }
    }

    /** Lines 14-19: propose the valid value if there is one, and otherwise a new block. */
    private void propose(ViewId round) {
        Optional<VoteSet> polka = latestPolkaBefore(round);
        if (polka.isEmpty()) {
            replica.build(replica.head().block())
                    .ifPresent(block -> replica.propose(
                            VoteStatement.of(PROPOSAL, round, block).withReference(NO_ROUND), List.of()));
        } else if (blocks.isExecuted(polka.get().statement().block())) {
            VoteStatement validValue = polka.get().statement();
            replica.propose(
                    validValue
                            .withKind(PROPOSAL)
                            .withView(round)
                            .withReference(validValue.view().number()),
                    List.of(polka.get()));
        }
    }

    /** Lines 42-43: the valid value and round. */
    private Optional<VoteSet> latestPolkaBefore(ViewId round) {
        return votes.viewsDownTo(new ViewId(round.height(), 0)).stream()
                .filter(round::isAfter)
                .flatMap(earlier -> votes.certificate(PREVOTE, earlier, quorum).stream())
                .filter(polka -> polka.statement().hasBlock())
                .findFirst();
    }

    /** Lines 22-33: prevote the proposal unless locked on another value since its valid round. Lines 57-60: nil after a timeout. */
    private void prevote(ViewId round) {
        for (VoteStatement proposal : replica.proposals(PROPOSAL, round)) {
            long validRound = proposal.reference();
            boolean isJustified = validRound == NO_ROUND
                    || (validRound < round.number()
                            && replica.isCertified(
                                    proposal.block(), PREVOTE, new ViewId(round.height(), validRound), quorum));
            if (isJustified && blocks.isValid(proposal)) {
                Optional<VoteStatement> lock = lockAt(round.height());
                boolean isAllowed = lock.isEmpty()
                        || lock.get().view().number() <= validRound
                        || lock.get().block().equals(proposal.block());
                replica.broadcast(
                        isAllowed ? proposal.withKind(PREVOTE).withReference(0) : VoteStatement.of(PREVOTE, round));
                return;
            }
        }
        if (pacemaker.hasExpired(PROPOSAL)) {
            replica.broadcast(VoteStatement.of(PREVOTE, round));
        }
    }

    /** Lines 38-39: the locked value and round are those of the last precommit that is not nil. */
    private Optional<VoteStatement> lockAt(long height) {
        return signed.last(
                PRECOMMIT, precommit -> precommit.hasBlock() && precommit.view().height() == height);
    }

    /** Lines 36-46: precommit what a quorum has prevoted, a value or nil. Lines 34-35 and 61-64: nil after a timeout. */
    private void precommit(ViewId round) {
        Optional<VoteStatement> prevoted =
                votes.certificate(PREVOTE, round, quorum).map(VoteSet::statement);
        if (prevoted.isPresent()
                && (!prevoted.get().hasBlock()
                        || blocks.isExecuted(prevoted.get().block()))) {
            replica.broadcast(prevoted.get().withKind(PRECOMMIT));
        } else if (votes.count(PREVOTE, round) >= quorum && pacemaker.hasExpired(PREVOTE, VOTE_TIMEOUT)) {
            replica.broadcast(VoteStatement.of(PRECOMMIT, round));
        }
    }
}
