package org.tallystick.internal.governance;

import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords.CurrentTerms;
import org.tallystick.contract.staking.StakingRecords.StakeElects;
import org.tallystick.contract.staking.StakingRecords.UnfitParameters;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.LedgerConfig;

/** The limits that staking puts on the governors' changes to the configuration. */
public final class StakingConstraints {
    private StakingConstraints() {}

    /** On a ledger with staking, reverts on validator changes and on parameters that are incompatible with the staking terms. */
    public static void check(LedgerConfig before, LedgerConfig after, SystemContext context) throws ContractRevert {
        if (!context.hasCall(StakingContract.ID.name(), "")) {
            return;
        }
        if (!before.validators().validators().equals(after.validators().validators())) {
            throw new ContractRevert(new StakeElects()).from(StakingContract.ID);
        }
        if (!context.query(new CurrentTerms()).allows(after.parameters())) {
            throw new ContractRevert(new UnfitParameters()).from(StakingContract.ID);
        }
    }
}
