package org.tallystick.internal.execution.governance;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.internal.common.contract.Decision;
import org.tallystick.model.Hash;

/** Chooses the {@link Decision} under which the calls of a proposal are previewed. */
public final class PreviewDecisions {
    private PreviewDecisions() {}

    /** Returns the decision for a preview: that of an identical open proposal, or else one that no action has superseded. */
    public static Decision of(Proposal proposal, Instant now, StateReader governance) {
        List<OpenProposal> all =
                GovernanceState.decided(governance).isPresent() ? GovernanceState.proposals(governance) : List.of();
        return all.stream()
                .filter(open -> open.proposal().equals(proposal))
                .findFirst()
                .map(open -> Decision.onProposal(open.id(), open.proposer(), List.of(), governance))
                .orElse(new Decision(Hash.ZERO, now, List.of()));
    }
}
