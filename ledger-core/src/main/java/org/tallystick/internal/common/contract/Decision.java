package org.tallystick.internal.common.contract;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateReader;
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
        governance.approvals().recordAction(PROPOSAL, governance.sender().hash().toBytes());
    }

    /** The decision on an open proposal. */
    public static Decision onProposal(Hash id, AccountId proposer, List<AccountId> approvers, StateReader governance) {
        Instant proposedAt =
                ActionTracker.lastTime(governance, PROPOSAL, proposer.hash().toBytes());
        return new Decision(id, proposedAt, approvers);
    }
}
