package org.tallystick.contracts.entitlement;

import java.time.Instant;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.EntitlementRecords.OutsideTerm;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.model.Amount;

/** The checks and sums that the rules of {@link Entitlement} share. A check reverts the call when it fails. */
final class EntitlementChecks {
    private EntitlementChecks() {}

    static void require(boolean holds, Reason otherwise) throws ContractRevert {
        if (!holds) {
            throw new ContractRevert(otherwise);
        }
    }

    static void requireAtMost(Amount amount, Amount limit, Reason otherwise) throws ContractRevert {
        require(amount.compareTo(limit) <= 0, otherwise);
    }

    /** Checks that the sender is an issuer of the scheme, for any amount. */
    static void requireIssuer(CallContext context, Scheme scheme) throws ContractRevert {
        requireIssuer(context, scheme, Amount.ZERO);
    }

    /** Checks that the sender is an issuer of the scheme whose role covers an amount in cents. */
    static void requireIssuer(CallContext context, Scheme scheme, Amount cents) throws ContractRevert {
        context.requireRole(Entitlement.ISSUER, scheme.name(), cents);
    }

    /** Checks that a time is before the end of the scheme, which every stop of the contract has moved. */
    static void requireBeforeEnd(CallContext context, Plan plan, Instant at) throws ContractRevert {
        Instant end = plan.end().plus(context.stoppedFor(context.timestamp()));
        require(at.isBefore(end), new OutsideTerm(plan.terms().from(), end));
    }

    /** A time on the running clock, which stands still while the contract is stopped. Ends and deadlines are kept by it. */
    static Instant running(StateReader state, Instant now) {
        return now.minus(state.stoppedFor(now));
    }

    /** What is left of a limit; zero if more has been used. */
    static Amount remaining(Amount limit, Amount used) {
        return used.compareTo(limit) < 0 ? limit.minus(used) : Amount.ZERO;
    }
}
