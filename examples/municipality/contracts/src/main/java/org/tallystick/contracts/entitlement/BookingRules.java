package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireAtMost;
import static org.tallystick.contracts.entitlement.EntitlementChecks.running;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.PaymentRecords.Booked;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.Deadline;
import org.tallystick.contracts.entitlement.PaymentRecords.Due;
import org.tallystick.contracts.entitlement.PaymentRecords.LimitReached;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.contracts.entitlement.PaymentRecords.ScheduledPaymentCall;
import org.tallystick.contracts.entitlement.PaymentRecords.SoldOut;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongBooking;
import org.tallystick.contracts.entitlement.PayoutRecords.Balance;
import org.tallystick.contracts.entitlement.PayoutRecords.Offset;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.SchemeRecords.Limits;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Sold;
import org.tallystick.contracts.entitlement.SchemeRecords.Sum;
import org.tallystick.model.Amount;

/**
 * The payment lifecycle in {@link Entitlement}. {@link #open} deducts the amount from the right. Unless the payee earns it
 * immediately, it is reserved, and {@link #move} advances it until it is paid or cancelled.
 */
record BookingRules(EntitlementTables tables, Authority authority, RefundRules refunds) {
    private static final int MAX_DUE = 100;

    boolean isLimited(CallContext context, Scheme scheme, Product product) {
        return tables.limits()
                .get(context, new Sold(scheme, product, Optional.empty()))
                .isPresent();
    }

    /** Books a payment and returns its booking status. The caller must have verified consent. */
    Booking open(CallContext context, PaymentId id, Sale sale, Booking booking) throws ContractRevert {
        requireAtMost(sale.amount(), tables.right(context, sale.right()).free(), new NotEnoughLeft());
        if (sale.limited()) {
            Sold toAll = new Sold(sale.scheme(), sale.product(), Optional.empty());
            Sold toRight = new Sold(sale.scheme(), sale.product(), Optional.of(sale.right()));
            Limits limits = tables.limits().get(context, toAll).orElseThrow();
            requireAtMost(countSold(context, toAll, sale.amount()), limits.all(), new SoldOut());
            requireAtMost(countSold(context, toRight, sale.amount()), limits.each(), new LimitReached());
        }
        boolean isPaid = booking == Booking.PAID;
        BudgetChange change = isPaid ? BudgetChange.pay(sale.amount()) : BudgetChange.reserve(sale.amount());
        tables.changeBudget(context, sale.right(), change);
        put(context, id, sale, booking);
        return booking;
    }

    private Amount countSold(CallContext context, Sold key, Amount cents) {
        Amount sold = EntitlementTables.sum(context, tables.sold(), key).plus(cents);
        tables.sold().put(context, key, new Sum(sold));
        return sold;
    }

    /** Moves a reserved payment to its next booking status. */
    void move(CallContext context, PaymentId id, Sale sale, Booking next) throws ContractRevert {
        if (sale.due().isPresent()) {
            tables.deadlines().remove(context, new Deadline(sale.due().get(), id));
        }
        if (next == Booking.PAID) {
            tables.changeBudget(context, sale.right(), BudgetChange.payReserved(sale.amount()));
        } else if (next == Booking.CANCELLED) {
            tables.changeBudget(context, sale.right(), BudgetChange.cancelReserved(sale.amount()));
            tables.restoreLimits(context, id, sale, sale.amount());
        }
        put(context, id, sale, next);
    }

    private void put(CallContext context, PaymentId id, Sale sale, Booking booking) throws ContractRevert {
        tables.payments().put(context, id, new Payment(sale, booking, Amount.ZERO, Amount.ZERO));
        Quantity amount = tables.plan(context, sale.scheme()).terms().rules().quantity(sale.amount());
        context.emit(new Booked(id, sale.payee(), amount, sale.basis(), booking));
        if (booking == Booking.RESERVED) {
            tables.deadlines().put(context, new Deadline(sale.due().orElseThrow(), id), true);
        } else if (booking == Booking.PAID) {
            Balance balance = tables.balance(context, sale.earner());
            refunds.cover(context, sale.earner(), balance.with(balance.owed().plus(sale.amount()), balance.debt()));
        }
    }

    void confirm(Confirm call, CallContext context) throws ContractRevert {
        Payment payment = tables.payment(context, call.payment());
        Sale sale = payment.sale();
        boolean isHeld = payment.booking() == Booking.HELD;
        require(isHeld || payment.booking() == Booking.RESERVED, new WrongBooking(payment.booking()));
        if (isHeld) {
            authority.clerkOrIssuer(context, sale.scheme().name(), sale.amount());
        } else if (!isDue(context, sale)) {
            authority.issuer(context, sale.scheme().name(), sale.amount());
        }
        boolean awaitsDelivery = isHeld && sale.due().isPresent();
        moveIfTakingPart(context, call.payment(), sale, awaitsDelivery ? Booking.RESERVED : Booking.PAID);
    }

    /** The beneficiary, whose signature the caller has verified, confirms receipt of the goods. */
    void collect(CallContext context, PaymentId id, Payment payment) throws ContractRevert {
        require(payment.booking() == Booking.RESERVED, new WrongBooking(payment.booking()));
        require(!tables.right(context, payment.sale().right()).blocked(), new Blocked());
        moveIfTakingPart(context, id, payment.sale(), Booking.PAID);
    }

    private void moveIfTakingPart(CallContext context, PaymentId id, Sale sale, Booking next) throws ContractRevert {
        Payee shop = sale.earner();
        boolean takesPart = tables.admission(context, shop).takesPart() && !tables.isSuspended(context, shop);
        move(context, id, sale, takesPart ? next : Booking.CANCELLED);
    }

    void cancel(Cancel call, CallContext context) throws ContractRevert {
        Payment payment = tables.payment(context, call.payment());
        Sale sale = payment.sale();
        requireUnfinished(payment);
        boolean isFromShop = !sale.isBill() && context.sender().equals(sale.payee());
        if (!isFromShop) {
            // at a shop the beneficiary may have the goods
            Amount atStake = sale.isBill() ? Amount.ZERO : sale.amount();
            if (payment.booking() == Booking.RESERVED) {
                authority.issuer(context, sale.scheme().name(), atStake);
            } else {
                authority.clerkOrIssuer(context, sale.scheme().name(), atStake);
            }
        }
        move(context, call.payment(), sale, Booking.CANCELLED);
    }

    /** The beneficiary, whose signature the caller has verified, withdraws a payment for which no shop has delivered yet. */
    void withdraw(CallContext context, PaymentId id, Payment payment) throws ContractRevert {
        Sale sale = payment.sale();
        requireUnfinished(payment);
        boolean awaitsDelivery = sale.due().isPresent() && !isDue(context, sale);
        require(sale.isBill() || awaitsDelivery, new WrongBooking(payment.booking()));
        move(context, id, sale, Booking.CANCELLED);
    }

    private static void requireUnfinished(Payment payment) throws ContractRevert {
        Booking booking = payment.booking();
        require(booking != Booking.PAID && booking != Booking.CANCELLED, new WrongBooking(booking));
    }

    private static boolean isDue(CallContext context, Sale reservation) {
        return !running(context, context.timestamp()).isBefore(reservation.due().orElseThrow());
    }

    List<ScheduledPaymentCall> due(Due query, StateReader state) {
        Instant now = running(state, query.now());
        List<ScheduledPaymentCall> dueCalls = new ArrayList<>();
        for (StateMap.Entry<Deadline, Boolean> deadline :
                tables.deadlines().entries(state).first(MAX_DUE)) {
            if (!now.isBefore(deadline.key().at())) {
                dueCalls.add(new Confirm(deadline.key().payment()));
            }
        }
        for (StateMap.Entry<Payee, Boolean> payee :
                tables.offsets().entries(state).first(MAX_DUE)) {
            dueCalls.add(new Offset(payee.key()));
        }
        return dueCalls;
    }
}
