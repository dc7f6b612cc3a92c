package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.inCents;
import static org.tallystick.contracts.entitlement.EntitlementChecks.lesser;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireAtMost;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requirePartOf;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongBooking;
import org.tallystick.contracts.entitlement.PayoutRecords.Balance;
import org.tallystick.contracts.entitlement.PayoutRecords.CounterClaimId;
import org.tallystick.contracts.entitlement.PayoutRecords.Credited;
import org.tallystick.contracts.entitlement.PayoutRecords.NotOpen;
import org.tallystick.contracts.entitlement.PayoutRecords.Offset;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.PayoutRecords.Refunded;
import org.tallystick.contracts.entitlement.PayoutRecords.WriteOff;
import org.tallystick.contracts.entitlement.PayoutRecords.WrittenOff;
import org.tallystick.contracts.entitlement.SchemeRecords.OverBudget;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspended;
import org.tallystick.model.Amount;

/**
 * Refunds and counter-claims in {@link Entitlement}. A beneficiary is credited only with money that the town still has: the
 * payee's unpaid earnings, or the budget. Otherwise paying, paying out and refunding would create money.
 */
record RefundRules(EntitlementTables tables, Authority authority) {
    /** The maximum number of counter-claims covered per call, which keeps payments cheap. A keeper does the rest. */
    private static final int MAX_COVERED = 4;

    void refund(Refund call, CallContext context) throws ContractRevert {
        Payment payment = tables.payment(context, call.payment());
        Sale sale = payment.sale();
        require(payment.booking() == Booking.PAID, new WrongBooking(payment.booking()));
        Amount cents = inCents(tables.plan(context, sale.scheme()), call.amount());
        Payee payee = sale.earner();
        if (!sale.isBill() && context.sender().equals(sale.payee())) {
            // Otherwise a suspended shop could move its frozen earnings to an accomplice's right.
            require(!tables.isSuspended(context, payee), new Suspended());
        } else {
            authority.issuer(context, sale.scheme().name(), cents);
        }
        requirePartOf(cents, sale.amount().minus(payment.refunded()));

        Balance balance = tables.balance(context, payee);
        Amount covered = lesser(cents, balance.payable());
        Amount uncovered = cents.minus(covered);
        putRefunds(
                context,
                call.payment(),
                sale,
                payment.refunded().plus(cents),
                payment.uncovered().plus(uncovered));
        if (!covered.isZero()) {
            credit(context, call.payment(), sale, covered);
        }
        context.emit(new Refunded(call.payment(), sale.payee(), call.amount(), uncovered));
        cover(
                context,
                payee,
                balance.with(balance.owed().minus(covered), balance.debt().plus(uncovered)));
    }

    void offset(Offset call, CallContext context) throws ContractRevert {
        Balance balance = tables.balance(context, call.payee());
        require(canCover(balance), new NotOpen(Amount.ZERO));
        cover(context, call.payee(), balance);
    }

    void writeOff(WriteOff call, CallContext context) throws ContractRevert {
        Payment payment = tables.payment(context, call.payment());
        Sale sale = payment.sale();
        Amount cents = call.amount();
        authority.issuer(context, sale.scheme().name(), cents);
        Balance balance = tables.balance(context, sale.earner());
        requirePartOf(cents, lesser(payment.uncovered(), balance.repayable()));
        Plan plan = tables.plan(context, sale.scheme());
        requireAtMost(cents, plan.remainingBudget(), new OverBudget(plan.remainingBudget()));
        Plan poorer = new Plan(
                plan.state(),
                plan.terms(),
                plan.end(),
                plan.totals(),
                plan.writtenOff().plus(cents));
        tables.plans().put(context, sale.scheme(), poorer);
        creditCounterClaim(context, call.payment(), payment, cents);
        context.emit(new WrittenOff(call.payment(), sale.earner(), cents));
        cover(
                context,
                sale.earner(),
                balance.with(balance.owed(), balance.debt().minus(cents)));
    }

    /** Offsets some counter-claims against a payee's earnings and stores the balance. All balance writes go through here. */
    void cover(CallContext context, Payee payee, Balance changed) throws ContractRevert {
        Balance balance = changed;
        for (int i = 0; i < MAX_COVERED && canCover(balance); i++) {
            PaymentId id = tables.counterClaims()
                    .entries(context)
                    .under(payee)
                    .first(1)
                    .get(0)
                    .value();
            Payment payment = tables.payment(context, id);
            Amount cents = lesser(payment.uncovered(), balance.owed());
            creditCounterClaim(context, id, payment, cents);
            context.emit(new Credited(id, cents));
            balance = balance.with(balance.owed().minus(cents), balance.debt().minus(cents));
        }
        if (canCover(balance)) {
            tables.offsets().put(context, payee, true);
        } else if (canCover(tables.balance(context, payee))) {
            tables.offsets().remove(context, payee);
        }
        tables.balances().put(context, payee, balance);
    }

    private static boolean canCover(Balance balance) {
        return !balance.owed().isZero() && !balance.debt().isZero();
    }

    private void creditCounterClaim(CallContext context, PaymentId id, Payment payment, Amount cents)
            throws ContractRevert {
        Sale sale = payment.sale();
        Amount uncovered = payment.uncovered().minus(cents);
        putRefunds(context, id, sale, payment.refunded(), uncovered);
        if (uncovered.isZero()) {
            tables.counterClaims().remove(context, new CounterClaimId(sale.earner(), sale.serial()));
        }
        credit(context, id, sale, cents);
    }

    private void putRefunds(CallContext context, PaymentId id, Sale sale, Amount refunded, Amount uncovered) {
        tables.payments().put(context, id, new Payment(sale, Booking.PAID, refunded, uncovered));
        if (!uncovered.isZero()) {
            tables.counterClaims().put(context, new CounterClaimId(sale.earner(), sale.serial()), id);
        }
    }

    private void credit(CallContext context, PaymentId id, Sale sale, Amount cents) throws ContractRevert {
        tables.changeBudget(context, sale.right(), BudgetChange.refund(cents));
        tables.restoreLimits(context, id, sale, cents);
    }
}
