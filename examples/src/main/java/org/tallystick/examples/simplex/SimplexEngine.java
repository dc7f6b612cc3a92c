package org.tallystick.examples.simplex;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.tallystick.consensus.toolkit.AbstractEngine;
import org.tallystick.consensus.toolkit.ProtocolRules;
import org.tallystick.consensus.toolkit.Replica;
import org.tallystick.consensus.toolkit.VoteStatement;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.FaultModel;
import org.tallystick.spi.consensus.ViewId;

/** Simplex (Chan and Pass, TCC 2023) on the engine toolkit, for a fixed validator set. */
public final class SimplexEngine extends AbstractEngine {

    private static final String PROPOSAL = "proposal";
    private static final String NOTARIZE = "notarize";
    private static final String NULLIFY = "nullify";
    private static final String FINALIZE = "finalize";

    /** Creates the engine. */
    public SimplexEngine() {
        super("simplex", FaultModel.BYZANTINE_THIRD, List.of(PROPOSAL, NOTARIZE, NULLIFY, FINALIZE));
    }

    @Override
    protected Optional<Hash> finalizedBlock(VoteStatement statement, int signers, int quorum) {
        boolean isFinal = statement.kind().equals(FINALIZE) && signers >= quorum;
        return isFinal ? Optional.of(statement.block()) : Optional.empty();
    }

    @Override
    protected boolean conflicts(VoteStatement earlier, VoteStatement later) {
        List<String> kinds = List.of(earlier.kind(), later.kind());
        return super.conflicts(earlier, later) || (kinds.contains(NULLIFY) && kinds.contains(FINALIZE));
    }

    @Override
    protected ProtocolRules rules(Replica replica) {
        return new Rules(replica);
    }

    private static final class Rules extends ProtocolRules {

        Rules(Replica replica) {
            super(replica);
        }

        @Override
        protected void apply() {
            // A notarized block ends its view. Vote to finalize it, unless that view has timed out here.
            VoteStatement notarized =
                    replica.highestCertificate(NOTARIZE, quorum).statement();
            if (!signed.has(NULLIFY, notarized.view())) {
                replica.broadcast(notarized.withKind(FINALIZE));
            }
            pacemaker.enter(notarized.view().next());

            // So does a quorum of timeouts.
            votes.viewsDownTo(pacemaker.view()).stream()
                    .filter(this::isNullified)
                    .forEach(over -> pacemaker.enter(over.next()));

            ViewId view = pacemaker.view();
            if (replica.isLeader(view) && !signed.has(PROPOSAL, view)) {
                replica.build(notarized.block())
                        .ifPresent(block -> replica.propose(
                                VoteStatement.of(PROPOSAL, view, block)
                                        .withReference(notarized.view().number()),
                                List.of()));
            }
            for (VoteStatement proposal : replica.proposals(PROPOSAL, view)) {
                if (!signed.has(NOTARIZE, view) && extendsNotarizedChain(proposal) && blocks.isValid(proposal)) {
                    replica.broadcast(proposal.withKind(NOTARIZE));
                }
            }
            if (pacemaker.hasExpired(NULLIFY)) {
                replica.broadcast(VoteStatement.of(NULLIFY, view));
            }
        }

        /** A proposal's reference is the view of its parent. All views between the two must be nullified. */
        private boolean extendsNotarizedChain(VoteStatement proposal) {
            long parentView = proposal.reference();
            return parentView >= 0
                    && parentView < proposal.view().number()
                    && replica.isCertified(proposal.parent(), NOTARIZE, ViewId.of(parentView), quorum)
                    && LongStream.range(parentView + 1, proposal.view().number())
                            .mapToObj(ViewId::of)
                            .allMatch(this::isNullified);
        }

        private boolean isNullified(ViewId view) {
            return votes.certificate(NULLIFY, view, quorum).isPresent();
        }
    }
}
