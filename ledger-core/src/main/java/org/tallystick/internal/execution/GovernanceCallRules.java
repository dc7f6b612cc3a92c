package org.tallystick.internal.execution;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.internal.execution.governance.Invitation;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/**
 * A governor's calls to {@code governance} have reserved capacity, and need no admission. The same holds for {@code Ready} from the
 * account of a node with an {@link Invitation}, since the proposal that waits for this call may be the one that admits the node.
 */
final class GovernanceCallRules implements SystemCallRules {
    private static final CallNames READY = CallNames.of(GovernanceContract.Ready.class);

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        if (payers.isGovernor(body.sender(), state)) {
            return PayerResolver.perAccount(Purpose.GOVERNANCE, body);
        }
        return payers.hasMembers() && isInvitedAt(time, body, state, payers.privileged())
                ? PayerResolver.perAccount(Purpose.NODES, body)
                : Optional.empty();
    }

    @Override
    public Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        boolean isPermitted = isMemberOrGovernor(body, state, privileged)
                || !invitationsFor(body, state, privileged).isEmpty();
        return isPermitted ? Optional.empty() : WritePermissions.notAdmitted(body);
    }

    @Override
    public Optional<String> prematurity(Transaction body, StateReads state, long time, PrivilegedSenders privileged) {
        return isMemberOrGovernor(body, state, privileged) || isInvitedAt(time, body, state, privileged)
                ? Optional.empty()
                : Optional.of("the proposal that adds this node's validator is in its timelock, or has expired");
    }

    private static boolean isMemberOrGovernor(Transaction body, StateReads state, PrivilegedSenders privileged) {
        return WritePermissions.isAdmitted(body.sender(), state)
                || (body.attachments().isEmpty() && privileged.isGovernor(body.sender(), state));
    }

    private static boolean isInvitedAt(long time, Transaction body, StateReads state, PrivilegedSenders privileged) {
        return invitationsFor(body, state, privileged).stream().anyMatch(invitation -> invitation.isValidAt(time));
    }

    /** Returns the invitations of the sender's node if this is a call that they can exempt; otherwise none. */
    private static List<Invitation> invitationsFor(Transaction body, StateReads state, PrivilegedSenders privileged) {
        return READY.contains(body) && body.attachments().isEmpty()
                ? privileged.invitationsOf(body.sender(), state)
                : List.of();
    }

    @Override
    public boolean affectsExemptions(Bytes key) {
        return !GovernanceState.isProposal(key);
    }
}
