package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/** On a ledger with members, an owner's objection to the recovery of its account is free, single-use, and needs no admission. */
public final class AccountCallRules implements SystemCallRules {
    private static final CallNames RECOVERY_REQUEST = CallNames.of(AccountsContract.Recover.class);

    AccountCallRules() {}

    /** Returns whether the success of a transaction entitles an account to a free objection. */
    public static boolean allowsObjection(Transaction body) {
        return body.contract().equals(AccountsContract.ID) && RECOVERY_REQUEST.contains(body);
    }

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        return payers.hasMembers() && isSingleUse(body, state)
                ? Optional.of(new Payer(
                        Purpose.OBJECTION, payers.ordinary(body, state).organisation(), Optional.empty()))
                : Optional.empty();
    }

    @Override
    public Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        if (WritePermissions.isAdmitted(body.sender(), state)) {
            return Optional.empty();
        }
        return isObjection(body, state) ? WritePermissions.checkSingleUse(body) : WritePermissions.notAdmitted(body);
    }

    /** Other objections are ordinary calls, so a delegate's request can never invalidate an admitted account's pending call. */
    @Override
    public boolean isSingleUse(Transaction body, StateReads state) {
        return isObjection(body, state) && WritePermissions.checkSingleUse(body).isEmpty();
    }

    private static boolean isObjection(Transaction body, StateReads state) {
        return BuiltInContracts.accounts()
                .isObjection(body, new ContractStateReader(ContractSet.NONE, AccountsContract.ID, state::get));
    }

    @Override
    public boolean affectsExemptions(Bytes key) {
        return true;
    }
}
