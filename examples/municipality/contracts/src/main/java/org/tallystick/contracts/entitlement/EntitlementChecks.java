package org.tallystick.contracts.entitlement;

import java.time.Instant;
import org.tallystick.contract.ApprovalContext;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.PayoutRecords.NotOpen;
import org.tallystick.contracts.entitlement.RightRecords.TooSmall;
import org.tallystick.contracts.entitlement.SchemeRecords.OutsideTerm;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.WrongMeasure;
import org.tallystick.contracts.entitlement.SchemeRecords.WrongState;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Checks and calculations shared by the {@link Entitlement} rules. A failed check reverts the call. */
final class EntitlementChecks {
    private EntitlementChecks() {}

    static void require(boolean condition, Reason otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(otherwise);
        }
    }

    static void requireAtMost(Amount amount, Amount limit, Reason otherwise) throws ContractRevert {
        require(amount.compareTo(limit) <= 0, otherwise);
    }

    /** Requires a positive amount that does not exceed the open amount. */
    static void requirePartOf(Amount amount, Amount open) throws ContractRevert {
        require(!amount.isZero() && amount.compareTo(open) <= 0, new NotOpen(open));
    }

    /** Returns the id of the calling order, or the transaction id for a governance decision. */
    static Hash orderOf(CallContext context) {
        return context.approvals()
                .order()
                .map(ApprovalContext.ApprovedOrder::id)
                .orElse(context.transactionId());
    }

    /** Converts a quantity to cents; reverts if the scheme uses a different measure. */
    static Amount inCents(Plan plan, Quantity quantity) throws ContractRevert {
        Rules rules = plan.terms().rules();
        require(quantity.measure() == rules.measure(), new WrongMeasure(rules.measure()));
        return quantity.units().times(rules.price().units());
    }

    /** Converts a quantity to cents, and requires at least the minimum payment. */
    static Amount spendableCents(Plan plan, Quantity quantity) throws ContractRevert {
        Rules rules = plan.terms().rules();
        Amount cents = inCents(plan, quantity);
        requireAtMost(rules.smallest(), cents, new TooSmall(rules.quantity(rules.smallest())));
        return cents;
    }

    /** Checks that a scheme can still grant rights and issue paper media. */
    static void requireIssuing(CallContext context, Plan plan) throws ContractRevert {
        require(plan.state() != State.CLOSED, new WrongState(plan.state()));
        Instant end = endOf(context, plan, context.timestamp());
        require(context.timestamp().isBefore(end), new OutsideTerm(plan.terms().from(), end));
    }

    /** Checks that a scheme currently accepts a sale made at the given time. */
    static void requireSelling(StateReader state, Plan plan, Instant now, Instant soldAt) throws ContractRevert {
        require(plan.state() == State.ACTIVE, new WrongState(plan.state()));
        Instant from = plan.terms().from();
        Instant end = endOf(state, plan, now);
        require(!soldAt.isBefore(from) && soldAt.isBefore(end), new OutsideTerm(from, end));
    }

    /** The end of a scheme, extended by every emergency stop of the contract. */
    private static Instant endOf(StateReader state, Plan plan, Instant now) {
        return plan.end().plus(state.stoppedFor(now));
    }

    /** Converts a time to the running clock, which does not advance while the contract is paused. Deadlines are stored on it. */
    static Instant running(StateReader state, Instant now) {
        return now.minus(state.stoppedFor(now));
    }

    /** Returns the unused part of a limit, or zero if it is exceeded. */
    static Amount remaining(Amount limit, Amount used) {
        return used.compareTo(limit) < 0 ? limit.minus(used) : Amount.ZERO;
    }

    static Amount lesser(Amount first, Amount second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    /** For a call that replaces a value: prevents a stale order from overwriting a later change. */
    static void replace(CallContext context, String kind, Bytes subject) throws ContractRevert {
        context.approvals().requireNotSuperseded(kind, subject);
        context.approvals().recordAction(kind, subject);
    }
}
