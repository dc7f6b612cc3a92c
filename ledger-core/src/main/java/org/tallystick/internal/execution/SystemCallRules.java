package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Payer;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Transaction;

/**
 * The rules that the ledger applies to a built-in contract's calls, outside the contract: reserved capacity, and exceptions to
 * write permissions. The defaults are those of an ordinary call. Implementations are stateless, and part of consensus.
 *
 * <p>Most methods run before signatures are verified, so they must be cheap for any input.
 */
interface SystemCallRules {
    /** The rules of application contracts, and of the built-in ones that have none of their own. */
    SystemCallRules ORDINARY = new SystemCallRules() {};

    /** Returns the reserved payer, if this is a reserved call and its sender has the authority for it. */
    default Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        return Optional.empty();
    }

    /** Returns the organisation that pays in place of the sender's own, if any. Only on a ledger with members. */
    default Optional<String> payingOrganisation(Transaction body, StateReads state, PayerResolver payers) {
        return Optional.empty();
    }

    /** Returns the reason why the sender may not send this call; empty if it may. Only on a ledger with members. */
    default Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        return WritePermissions.isAdmitted(body.sender(), state)
                ? Optional.empty()
                : WritePermissions.notAdmitted(body);
    }

    /** Returns the reason why a permitted call is too early; empty if it is not. Only on a ledger with members. */
    default Optional<String> prematurity(Transaction body, StateReads state, long time, PrivilegedSenders privileged) {
        return Optional.empty();
    }

    /** Returns whether the transaction is valid only if it succeeds. Only on a ledger with members. */
    default boolean isSingleUse(Transaction body, StateReads state) {
        return false;
    }

    /** Returns whether a call can rely on an exemption even if it has no reserved payer. */
    default boolean hasUnreservedExemptions() {
        return false;
    }

    /** Returns whether a change to this row of the contract's state can end an exemption. */
    default boolean affectsExemptions(Bytes key) {
        return false;
    }

    /** Checks the contract's invariants after the calls of a governance decision, in a context on its own state. */
    default void checkDecision(SystemContext context) throws ContractRevert {}

    /** Reverts a change of the configuration that the contract forbids. The context is that of {@code governance}. */
    default void checkConfigChange(LedgerConfig before, LedgerConfig after, SystemContext context)
            throws ContractRevert {}
}
