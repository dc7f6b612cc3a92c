package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/** A governor's calls to {@code governance} have reserved capacity, and need no admission. */
final class GovernanceCallRules implements SystemCallRules {
    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        return payers.isGovernor(body.sender(), state)
                ? PayerResolver.perAccount(Purpose.GOVERNANCE, body)
                : Optional.empty();
    }

    @Override
    public Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        boolean isPermitted = WritePermissions.isAdmitted(body.sender(), state)
                || (body.attachments().isEmpty() && privileged.isGovernor(body.sender(), state));
        return isPermitted ? Optional.empty() : WritePermissions.notAdmitted(body);
    }

    @Override
    public boolean affectsExemptions(Bytes key) {
        return !GovernanceState.isProposal(key);
    }
}
