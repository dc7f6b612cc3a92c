package org.tallystick.gateway.internal.routes;

import org.tallystick.api.Ledger;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.internal.node.quota.QuotaCharge;
import org.tallystick.model.AccountId;

/** Reads lanes from a node's final state, on the calling thread. */
record LedgerLaneReader(Ledger ledger) implements DraftLanes.LaneReader {
    @Override
    public int maxLanes() {
        return ledger.config().parameters().maxLanes();
    }

    @Override
    public long height() {
        return ledger.head().height();
    }

    @Override
    public long nextSequence(AccountId sender, int lane) {
        return ledger.state().nextSequenceBlocking(sender, lane);
    }

    @Override
    public boolean mayOpenLane(AccountId sender) {
        return !ledger.genesis().lists(MembersContract.ID)
                || ledger.state().queryBlocking(new QuotaOf(sender)).stream()
                        .allMatch(use -> use.stateLeft() >= QuotaCharge.LANE_BYTES);
    }
}
