package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Transaction;

/** A gatekeeper's removals have reserved capacity, and no decision may leave the validators without an admitted quorum. */
final class MemberCallRules implements SystemCallRules {
    /** Calls that an organisation needs to act against an account of its own that has exhausted its quota. */
    private static final CallNames GATEKEEPING_CALLS = CallNames.of(
            MembersContract.RemoveAccount.class,
            MembersContract.RemoveNode.class,
            MembersContract.RemoveOrganisation.class,
            QuotaRecords.SetAccountQuota.class);

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        return GATEKEEPING_CALLS.contains(body)
                ? payers.byRole(Purpose.GATEKEEPING, MembersContract.GATEKEEPER, body, state, time)
                : Optional.empty();
    }

    @Override
    public boolean affectsExemptions(Bytes key) {
        return !QuotaState.isUsage(key);
    }

    @Override
    public void checkDecision(SystemContext context) throws ContractRevert {
        LedgerConfig decided = context.decidedConfig();
        MembersState.requireQuorum(context, decided.validators());
        MembersState.requireUnambiguousNames(context, context.config(), decided);
    }
}
