package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Transaction;

/**
 * Write permissions in a closed or hybrid network: admitted accounts, plus exemptions that no gatekeeper can revoke.
 *
 * <ul>
 *   <li>A governor calls {@code governance} and uploads code, and the account of an admitted node calls {@code attachments}.
 *   <li>An owner objects to a recovery, and a validator announces a version. These are <em>single-use</em>: the success
 *       of the call ends the exemption. So the transaction is valid only if it succeeds, or it could be repeated for ever.
 * </ul>
 *
 * <p>An exempt transaction lists no attachment commitments, which would be bytes of the sender's choice. Stateless.
 */
final class AdmissionRules {
    /** Above the resource needs of any single-use call, and below the limit of any ledger with governors. */
    static final long MIN_SINGLE_USE_RESOURCES = 50_000;

    private static final String NO_ANNOUNCEMENT =
            "the registry accepts only a validator's announcement that changes its status for a pending"
                    + " version; submit a release as a governance proposal";

    private AdmissionRules() {}

    /** Returns the reason why the sender may not submit this transaction; empty if it may. */
    static Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        if (PayerResolver.isUpload(body)) {
            boolean isAllowed = privileged.isGovernor(body.sender(), state)
                    && body.attachments().isEmpty();
            return isAllowed ? Optional.empty() : Optional.of("only governors upload code, without attachments");
        }
        if (body.contract().equals(RegistryContract.ID)) {
            return privileged.isNewAnnouncement(body, state) ? singleUseViolation(body) : Optional.of(NO_ANNOUNCEMENT);
        }
        if (isAdmitted(body.sender(), state)
                || (body.attachments().isEmpty() && isOperationalCall(body, state, privileged))) {
            return Optional.empty();
        }
        if (isObjection(body, state)) {
            return singleUseViolation(body);
        }
        return Optional.of("account " + body.sender() + " is not admitted to this ledger; ask a gatekeeper");
    }

    /** Whether a transaction is valid only if it succeeds. A governor's upload is an ordinary call. */
    static boolean isSingleUse(Transaction body, StateReads state) {
        return (body.contract().equals(RegistryContract.ID) && !PayerResolver.isUpload(body))
                || isExemptObjection(body, state);
    }

    /**
     * Whether an objection is free and single-use. Other objections are regular calls, so a delegate's request can never
     * invalidate an admitted account's pending call.
     */
    static boolean isExemptObjection(Transaction body, StateReads state) {
        return isObjection(body, state) && singleUseViolation(body).isEmpty();
    }

    private static boolean isObjection(Transaction body, StateReads state) {
        return body.contract().equals(AccountsContract.ID)
                && BuiltInContracts.accounts()
                        .isObjection(body, new ContractStateReader(ContractSet.NONE, AccountsContract.ID, state::get));
    }

    static boolean isAdmitted(AccountId account, StateReads state) {
        return MembersState.organisationOf(state.of(MembersContract.ID), account)
                .isPresent();
    }

    private static Optional<String> singleUseViolation(Transaction body) {
        if (body.resourceLimit() < MIN_SINGLE_USE_RESOURCES
                || !body.attachments().isEmpty()) {
            return Optional.of(
                    "this call needs a resource limit of at least " + MIN_SINGLE_USE_RESOURCES + " and no attachments");
        }
        return Optional.empty();
    }

    private static boolean isOperationalCall(Transaction body, StateReads state, PrivilegedSenders privileged) {
        if (body.contract().equals(GovernanceContract.ID)) {
            return privileged.isGovernor(body.sender(), state);
        }
        return body.contract().equals(AttachmentsContract.ID)
                && privileged.roster(state).nodes().containsKey(body.sender());
    }
}
