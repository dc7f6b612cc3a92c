package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.staking.StakingRecords;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Transaction;

/**
 * The ledger's rules for {@code staking}. The calls with which validators advance its rounds have reserved capacity, and the
 * governors cannot overrule its elections.
 */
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

    /** Reverts a change of validators, and parameters that are incompatible with the staking terms. */
    @Override
    public void checkConfigChange(LedgerConfig before, LedgerConfig after, SystemContext context)
            throws ContractRevert {
        if (!before.validators().validators().equals(after.validators().validators())) {
            throw new ContractRevert(new StakingRecords.StakeElects()).from(Genesis.STAKING_CONTRACT);
        }
        if (!context.query(new StakingRecords.CurrentTerms()).allows(after.parameters())) {
            throw new ContractRevert(new StakingRecords.UnfitParameters()).from(Genesis.STAKING_CONTRACT);
        }
    }
}
