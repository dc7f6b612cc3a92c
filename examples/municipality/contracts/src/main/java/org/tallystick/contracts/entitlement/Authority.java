package org.tallystick.contracts.entitlement;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contracts.entitlement.SchemeRecords.Mandate;
import org.tallystick.contracts.entitlement.SchemeRecords.Sum;
import org.tallystick.model.Amount;

/**
 * Checks the sender's role, and tracks its cumulative use of the role's amount. Each method takes the cents that the call makes
 * available to a beneficiary. They count permanently, since releasing them would let the same amount be used again.
 */
record Authority(StateMap<Mandate, Sum> mandates) {
    /** Requires an issuer's order. */
    void issuer(CallContext context, String scope, Amount cents) throws ContractRevert {
        use(context, Entitlement.ISSUER, scope, cents);
        context.approvals().requireApproval();
    }

    /** Requires a payer's order. */
    void payer(CallContext context, String scope, Amount cents) throws ContractRevert {
        use(context, Entitlement.PAYER, scope, cents);
        context.approvals().requireApproval();
    }

    /** Requires a clerk. No second approval is needed. */
    void clerk(CallContext context, String scope, Amount cents) throws ContractRevert {
        use(context, Entitlement.CLERK, scope, cents);
    }

    void clerkOrIssuer(CallContext context, String scope, Amount cents) throws ContractRevert {
        if (isClerk(context, scope)) {
            clerk(context, scope, cents);
        } else {
            issuer(context, scope, cents);
        }
    }

    private static boolean isClerk(CallContext context, String scope) {
        try {
            context.requireRole(Entitlement.CLERK, scope, Amount.ZERO);
            return true;
        } catch (ContractRevert missing) {
            return false;
        }
    }

    /** Calls that move no value remain possible when the amount is exhausted or has been lowered. */
    private void use(CallContext context, String role, String scope, Amount cents) throws ContractRevert {
        context.requireRole(role, scope, Amount.ZERO);
        if (!cents.isZero()) {
            Mandate mandate = new Mandate(context.sender(), role);
            Amount total = EntitlementTables.sum(context, mandates, mandate).plus(cents);
            context.requireRole(role, scope, total);
            mandates.put(context, mandate, new Sum(total));
        }
    }
}
