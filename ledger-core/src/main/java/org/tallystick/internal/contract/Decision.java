package org.tallystick.internal.contract;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The order or proposal a call belongs to. It may execute long after it was prepared.
 *
 * @param id the id of the order, or of the transaction that submitted the proposal
 * @param preparedAt when its first signature was recorded on the ledger
 * @param approvers the approving governors, proposer first; empty for orders and previews
 */
public record Decision(Hash id, Instant preparedAt, List<AccountId> approvers) {
    private static final String PROPOSAL = "proposal";

    /** Stores the time of the sender's new proposal in the state of the {@code governance} contract. */
    public static void recordProposal(CallContext governance) {
        governance.noteAct(PROPOSAL, governance.sender().hash().toBytes());
    }

    /** The decision on an open proposal. */
    public static Decision on(OpenProposal open, List<AccountId> approvers, StateReader governance) {
        Instant proposedAt = ActionTracker.lastTime(
                governance, PROPOSAL, open.proposer().hash().toBytes());
        return new Decision(open.id(), proposedAt, approvers);
    }

    /** Returns the decision for a preview: that of an identical open proposal, or else one that no action has superseded. */
    public static Decision inPreview(Proposal proposal, Instant now, StateReader governance) {
        List<OpenProposal> all =
                GovernanceState.decided(governance).isPresent() ? GovernanceState.proposals(governance) : List.of();
        return all.stream()
                .filter(open -> open.proposal().equals(proposal))
                .findFirst()
                .map(open -> on(open, List.of(), governance))
                .orElse(new Decision(Hash.ZERO, now, List.of()));
    }
}
