package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireAtMost;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireSelling;
import static org.tallystick.contracts.entitlement.EntitlementChecks.running;
import static org.tallystick.contracts.entitlement.EntitlementChecks.spendableCents;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.PaymentRecords.AlreadyBooked;
import org.tallystick.contracts.entitlement.PaymentRecords.AtTill;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.DailyLimit;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.OncePerDay;
import org.tallystick.contracts.entitlement.PaymentRecords.OneAtATime;
import org.tallystick.contracts.entitlement.PaymentRecords.OtherAmount;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.PaymentRecords.PinNeeded;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.contracts.entitlement.PaymentRecords.ScanOf;
import org.tallystick.contracts.entitlement.PaymentRecords.TooLate;
import org.tallystick.contracts.entitlement.PaymentRecords.TooSoon;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongPass;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.RightRecords.Pin;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.SchemeRecords.Admission;
import org.tallystick.contracts.entitlement.SchemeRecords.DailyUse;
import org.tallystick.contracts.entitlement.SchemeRecords.FixedPrice;
import org.tallystick.contracts.entitlement.SchemeRecords.Measure;
import org.tallystick.contracts.entitlement.SchemeRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Shop;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopId;
import org.tallystick.contracts.entitlement.SchemeRecords.Sold;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspended;
import org.tallystick.contracts.entitlement.SchemeRecords.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/**
 * Validates a shop's sale in {@link Entitlement}. Consent is checked before anything that depends on the beneficiary's balance,
 * so a shop cannot probe the balance with unsigned amounts.
 */
record PointOfSaleRules(EntitlementTables tables, BookingRules bookings, int lateDays) {
    /** The maximum remaining validity of a pass, and the maximum lead of a point of sale's clock over the ledger's. */
    private static final Duration TIME_WINDOW = Duration.ofMinutes(15);

    /** After this time any account can confirm a reservation for the shop. */
    private static final Duration RESERVATION_TERM = Duration.ofDays(14);

    AtTill scan(ScanOf query, StateReader state) throws ContractRevert {
        Card card = tables.activeCard(state, query.card());
        Right right = tables.right(state, card.right());
        Plan plan = tables.plan(state, right.scheme());
        requireTakingPart(state, new Payee(right.scheme(), query.shop()));
        requireSelling(state, plan, query.now(), query.now());
        require(!right.blocked(), new Blocked());
        boolean isCoupon = card.medium() == Medium.COUPON;
        Optional<Quantity> value =
                isCoupon ? Optional.of(plan.terms().rules().quantity(card.holds())) : Optional.empty();
        return new AtTill(right.scheme(), card.medium(), value);
    }

    Booking pay(Pay call, CallContext context) throws ContractRevert {
        requireNew(call, context);
        Pass pass = context.accept(call.pass());
        Card card = tables.activeCard(context, call.pass().signer());
        Right right = tables.right(context, card.right());
        Plan plan = tables.plan(context, right.scheme());
        List<Product> offered = requireTakingPart(context, new Payee(right.scheme(), context.sender()))
                .products();
        Optional<FixedPrice> fixedPrice =
                tables.prices().get(context, new Sold(right.scheme(), call.product(), Optional.empty()));
        boolean isOffered = fixedPrice.isPresent()
                ? fixedPrice.get().shop().equals(context.sender())
                : offered.isEmpty() || offered.contains(call.product());
        require(isOffered, new NotAdmitted());

        Basis basis = basisOf(card.medium(), pass.mode());
        requireConsent(call, basis, context);
        requirePin(call, card, context);
        Instant at = timeOfSale(call, context);
        requireSelling(context, plan, context.timestamp(), at.isAfter(context.timestamp()) ? context.timestamp() : at);
        require(!right.blocked(), new Blocked());
        Amount cents = spendableCents(plan, call.amount());
        requireOneUnit(plan.terms().rules(), fixedPrice, cents);
        // The submission time of a deferred sale says nothing about when it took place.
        boolean isHeld = pass.mode() != Mode.UP_TO
                && checkVelocity(context, card.right(), right, plan.terms().rules());
        takeFromPaper(context, call.pass().signer(), card, cents);

        boolean isReservation = pass.mode() == Mode.RESERVATION;
        Optional<Instant> due = isReservation
                ? Optional.of(running(context, context.timestamp()).plus(RESERVATION_TERM))
                : Optional.empty();
        Sale sale = new Sale(
                right.scheme(),
                card.right(),
                context.sender(),
                nextSerial(context, right.scheme().town()),
                call.product(),
                cents,
                basis,
                at,
                context.dateOf(at),
                due,
                bookings.isLimited(context, right.scheme(), call.product()));
        if (fixedPrice.isPresent()) {
            DailyUse use = EntitlementTables.dailyUseOf(sale);
            require(tables.dailyUses().get(context, use).isEmpty(), new OncePerDay());
            tables.dailyUses().put(context, use, true);
        }
        Booking unlessHeld = isReservation ? Booking.RESERVED : Booking.PAID;
        return bookings.open(context, call.id(), sale, isHeld ? Booking.HELD : unlessHeld);
    }

    /** Visits and offers are personal, so one scan cannot admit a group. */
    private static void requireOneUnit(Rules rules, Optional<FixedPrice> fixedPrice, Amount cents)
            throws ContractRevert {
        if (fixedPrice.isPresent() || rules.measure() == Measure.USES) {
            Amount unit = fixedPrice.map(FixedPrice::price).orElse(rules.price());
            require(cents.equals(unit), new OneAtATime(rules.quantity(unit)));
        }
    }

    /** A point of sale that retries a sale learns its status. */
    private void requireNew(Pay call, CallContext context) throws ContractRevert {
        Optional<Payment> earlier = tables.payments().get(context, call.id());
        if (earlier.isPresent()) {
            Sale sale = earlier.get().sale();
            Rules rules = tables.plan(context, sale.scheme()).terms().rules();
            boolean isSame = sale.payee().equals(context.sender())
                    && sale.product().equals(call.product())
                    && rules.quantity(sale.amount()).equals(call.amount());
            require(!isSame, new AlreadyBooked(earlier.get().booking(), sale.at()));
        }
    }

    private Admission requireTakingPart(StateReader state, Payee shop) throws ContractRevert {
        require(!tables.isSuspended(state, shop), new Suspended());
        Admission admission = tables.admission(state, shop);
        require(admission.takesPart(), new NotAdmitted());
        return admission;
    }

    private static Basis basisOf(Medium medium, Mode mode) throws ContractRevert {
        if (medium == Medium.PHONE) {
            return mode == Mode.UP_TO ? Basis.PHONE_OFFLINE : Basis.PHONE;
        }
        boolean isCoupon = medium == Medium.COUPON;
        require(mode == (isCoupon ? Mode.UP_TO : Mode.EXACT), new WrongPass());
        return isCoupon ? Basis.COUPON : Basis.CARD_AND_PIN;
    }

    private void requireConsent(Pay call, Basis basis, CallContext context) throws ContractRevert {
        Pass pass = call.pass().statement();
        require(pass.product().equals(Product.ANY) || pass.product().equals(call.product()), new WrongPass());
        if (pass.mode() == Mode.UP_TO) {
            require(call.amount().measure() == pass.amount().measure(), new OtherAmount(pass.amount()));
            requireAtMost(call.amount().units(), pass.amount().units(), new OtherAmount(pass.amount()));
        } else {
            require(call.amount().equals(pass.amount()), new OtherAmount(pass.amount()));
            require(pass.submitter().isPresent() && call.soldAt().isEmpty(), new WrongPass());
        }
        Duration life = basis == Basis.PHONE_OFFLINE ? TIME_WINDOW.plus(Duration.ofDays(lateDays)) : TIME_WINDOW;
        boolean endsInTime = !pass.validUntil().isAfter(context.timestamp().plus(life));
        require(endsInTime || basis == Basis.COUPON, new WrongPass());
    }

    private static void requirePin(Pay call, Card card, CallContext context) throws ContractRevert {
        if (card.pin().isEmpty()) {
            require(call.pin().isEmpty(), new WrongPass());
            return;
        }
        Signed<PinCheck> signed = call.pin().orElseThrow(() -> new ContractRevert(new PinNeeded()));
        PinCheck check = signed.statement();
        boolean isForThisPass = check.card().equals(call.pass().signer())
                && check.pass().equals(call.pass().statement());
        require(isForThisPass && signed.signer().equals(card.pin().get().key()), new PinNeeded());
        context.accept(signed);
    }

    private Instant timeOfSale(Pay call, CallContext context) throws ContractRevert {
        Instant now = context.timestamp();
        Instant at = call.soldAt().orElse(now);
        boolean isRecent = at.isAfter(now.minus(Duration.ofDays(lateDays))) && at.isBefore(now.plus(TIME_WINDOW));
        require(isRecent, new TooLate(lateDays));
        return at;
    }

    /** Records the time of a payment, and returns whether it follows the previous one so closely that it needs a review. */
    private boolean checkVelocity(CallContext context, AccountId id, Right right, Rules rules) throws ContractRevert {
        Duration pause = Duration.between(right.lastPayment(), context.timestamp());
        require(pause.compareTo(rules.pause()) >= 0, new TooSoon());
        tables.rights().put(context, id, right.withPaymentAt(context.timestamp()));
        return pause.compareTo(rules.review()) < 0;
    }

    /** Releases the amount from the coupon or card, so that the payment can debit it from the right. */
    private void takeFromPaper(CallContext context, AccountId account, Card card, Amount cents) throws ContractRevert {
        if (card.medium() == Medium.PHONE) {
            return;
        }
        requireAtMost(cents, card.holds(), new NotEnoughLeft());
        if (card.pin().isEmpty()) {
            tables.putCard(context, account, card.with(CardState.SPENT, Amount.ZERO));
            return;
        }
        Pin pin = card.pin().get();
        LocalDate today = context.today();
        Amount spent = pin.spentOn(today).plus(cents);
        requireAtMost(spent, pin.daily(), new DailyLimit());
        Card lighter = card.with(CardState.ACTIVE, card.holds().minus(cents));
        tables.putCard(context, account, lighter.withPin(new Pin(pin.key(), pin.daily(), today, spent)));
    }

    private long nextSerial(CallContext context, Town town) {
        ShopId id = new ShopId(town, context.sender());
        return tables.shops()
                .update(context, id, Shop.NEW, shop -> new Shop(shop.suspended(), shop.sales() + 1))
                .sales();
    }
}
