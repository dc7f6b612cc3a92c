package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.staking.StakingRecords;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Genesis;
import org.tallystick.model.Transaction;

/** On a ledger with fees, the calls with which validators advance the staking rounds have reserved capacity. */
public final class StakingCallRules implements SystemCallRules {
    /** None of these can succeed repeatedly without limit. */
    private static final CallNames MAINTENANCE_CALLS = CallNames.of(
            StakingRecords.OpenRound.class,
            StakingRecords.AnnounceReady.class,
            StakingRecords.ExtendRound.class,
            StakingRecords.CloseRound.class,
            StakingRecords.Report.class);

    private static final CallNames READINESS_ANNOUNCEMENT = CallNames.of(StakingRecords.AnnounceReady.class);

    StakingCallRules() {}

    /** Returns whether a transaction is one of the validator calls that advance the staking rounds. */
    public static boolean isMaintenance(Transaction body) {
        return body.contract().equals(Genesis.STAKING_CONTRACT) && MAINTENANCE_CALLS.contains(body);
    }

    /** Returns whether a transaction announces readiness for an election. */
    public static boolean isReadinessAnnouncement(Transaction body) {
        return body.contract().equals(Genesis.STAKING_CONTRACT) && READINESS_ANNOUNCEMENT.contains(body);
    }

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        return payers.hasFees() && isMaintenance(body) && maySend(body, state, payers.privileged())
                ? PayerResolver.perAccount(Purpose.NODES, body)
                : Optional.empty();
    }

    /** A candidate that a round has called announces its readiness before it has a seat; it sends no other maintenance calls. */
    private static boolean maySend(Transaction body, StateReads state, PrivilegedSenders privileged) {
        return privileged.isValidator(body.sender(), state)
                || (isReadinessAnnouncement(body) && privileged.isCalled(body.sender(), state));
    }
}
