package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.remaining;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireAtMost;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireBeforeEnd;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireIssuer;
import static org.tallystick.contracts.entitlement.EntitlementChecks.running;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.EntitlementRecords.AboveConsent;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.AlreadyBooked;
import org.tallystick.contracts.entitlement.EntitlementRecords.Blocked;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booked;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booking;
import org.tallystick.contracts.entitlement.EntitlementRecords.Cancel;
import org.tallystick.contracts.entitlement.EntitlementRecords.Card;
import org.tallystick.contracts.entitlement.EntitlementRecords.ClaimBack;
import org.tallystick.contracts.entitlement.EntitlementRecords.Confirm;
import org.tallystick.contracts.entitlement.EntitlementRecords.Deadline;
import org.tallystick.contracts.entitlement.EntitlementRecords.LimitReached;
import org.tallystick.contracts.entitlement.EntitlementRecords.Limits;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.NoRight;
import org.tallystick.contracts.entitlement.EntitlementRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.EntitlementRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.EntitlementRecords.OutsideTerm;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pass;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pay;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payment;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Product;
import org.tallystick.contracts.entitlement.EntitlementRecords.Purchase;
import org.tallystick.contracts.entitlement.EntitlementRecords.Redeem;
import org.tallystick.contracts.entitlement.EntitlementRecords.Refund;
import org.tallystick.contracts.entitlement.EntitlementRecords.Reimburse;
import org.tallystick.contracts.entitlement.EntitlementRecords.Right;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.contracts.entitlement.EntitlementRecords.Sold;
import org.tallystick.contracts.entitlement.EntitlementRecords.SoldOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.contracts.entitlement.EntitlementRecords.Terms;
import org.tallystick.contracts.entitlement.EntitlementRecords.TooLate;
import org.tallystick.contracts.entitlement.EntitlementRecords.TooSmall;
import org.tallystick.contracts.entitlement.EntitlementRecords.TooSoon;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongBooking;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The calls of {@link Entitlement} that make, finish and refund payments.
 *
 * <p>Every payment takes two steps. {@link #reserve} checks it and reserves its amount in the holder's budget. {@link #book}
 * then moves it to a state, at once and again for each later call, until it is paid or cancelled.
 */
final class PaymentRules {
    /** A payment that follows the last one of its right sooner than this reverts: it is probably the same one again. */
    private static final Duration MIN_PAUSE = Duration.ofSeconds(5);

    /** A payment that follows the last one sooner than this is held until the issuer has reviewed it. */
    private static final Duration MIN_PAUSE_WITHOUT_REVIEW = Duration.ofSeconds(15);

    /** After this time any account can confirm a reservation for the shop. */
    private static final Duration RESERVATION_TERM = Duration.ofDays(14);

    /** The clock of a till must be less than this ahead of the ledger's. */
    private static final long MAX_MINUTES_AHEAD = 15;

    private final EntitlementTables tables;

    PaymentRules(EntitlementTables tables) {
        this.tables = tables;
    }

    Booking pay(Pay call, CallContext context) throws ContractRevert {
        Purchase purchase = call.consent().statement().purchase();
        PaymentId id = acceptConsent(context, call.consent(), purchase);
        requireAdmitted(context, purchase);
        return reserve(context, id, purchase, purchase.later() ? Booking.RESERVED : Booking.PAID, Optional.empty());
    }

    void redeem(Redeem call, CallContext context, int lateDays) throws ContractRevert {
        Pass pass = call.pass().statement();
        Purchase purchase = new Purchase(pass.scheme(), context.sender(), call.product(), call.amount(), false);
        PaymentId id = acceptConsent(context, call.pass(), purchase);
        requireAdmitted(context, purchase);
        requireAtMost(call.amount(), pass.upTo(), new AboveConsent(pass.upTo()));
        Duration age = Duration.between(call.soldAt(), context.timestamp());
        require(age.toDays() < lateDays && age.toMinutes() > -MAX_MINUTES_AHEAD, new TooLate(lateDays));
        reserve(context, id, purchase, Booking.PAID, Optional.of(call.soldAt()));
    }

    /** The holder takes the place of the shop, and is paid out like one. */
    void reimburse(Reimburse call, CallContext context) throws ContractRevert {
        PaymentId id = new PaymentId(context.sender(), call.number());
        Purchase bill = new Purchase(call.scheme(), id.card(), call.product(), call.amount(), false);
        reserve(context, id, bill, Booking.CLAIMED, Optional.empty());
    }

    void claimBack(ClaimBack call, CallContext context) throws ContractRevert {
        Pass pass = call.pass().statement();
        requireIssuer(context, pass.scheme());
        // A pass without a submitter was signed for shops, not as a claim.
        require(pass.submitter().isPresent(), new AboveConsent(Amount.ZERO));
        Purchase bill = new Purchase(pass.scheme(), call.pass().signer(), new Product(""), pass.upTo(), false);
        PaymentId id = acceptConsent(context, call.pass(), bill);
        reserve(context, id, bill, Booking.CLAIMED, Optional.of(context.timestamp()));
    }

    /** Uses up a card's statement. A till that sends the same purchase again learns what has become of it. */
    private PaymentId acceptConsent(CallContext context, Signed<?> consent, Purchase purchase) throws ContractRevert {
        PaymentId id = new PaymentId(consent.signer(), consent.statement().number());
        Optional<Payment> earlier = tables.payments().get(context, id);
        if (earlier.isPresent() && earlier.get().purchase().equals(purchase)) {
            throw new ContractRevert(
                    new AlreadyBooked(earlier.get().booking(), earlier.get().at()));
        }
        context.accept(consent);
        return id;
    }

    /**
     * Checks a new payment, reserves its amount, and books it.
     *
     * @param wanted the state that it gets unless it is held for review
     * @param soldAt only for a pass, which needs no pause after the last payment: a second scan shows the same number
     * @return the state that it got
     */
    private Booking reserve(
            CallContext context, PaymentId id, Purchase purchase, Booking wanted, Optional<Instant> soldAt)
            throws ContractRevert {
        Instant now = context.timestamp();
        Optional<Booking> earlier = tables.payments().get(context, id).map(Payment::booking);
        require(earlier.isEmpty(), new WrongBooking(earlier));
        Instant at = soldAt.orElse(now);
        requireWithinTerms(context, purchase, at.isAfter(now) ? now : at);

        Member cardKey = new Member(purchase.scheme(), id.card());
        Card card = tables.cards().get(context, cardKey).orElseThrow(() -> new ContractRevert(new NoRight()));
        Owner owner = new Owner(purchase.scheme(), card.person());
        Right right = tables.right(context, owner);
        require(right.active(), new Blocked());

        boolean needsPause = soldAt.isEmpty();
        Duration pause = Duration.between(right.lastPayment(), now);
        require(!needsPause || pause.compareTo(MIN_PAUSE) >= 0, new TooSoon(right.lastPayment()));
        Amount left = right.budget().left();
        requireAtMost(purchase.amount(), left, new NotEnoughLeft(left));
        requireAtMost(purchase.amount(), card.left(), new NotEnoughLeft(card.left()));
        requireInStock(context, purchase, card.person());

        long units = purchase.amount().units();
        tables.cards().put(context, cardKey, card.spend(units));
        tables.rights().put(context, owner, new Right(right.budget(), true, now));
        tables.changeBudget(context, owner, BudgetChange.reserve(units));
        countSold(context, purchase, card.person(), units);

        Instant due = running(context, now).plus(RESERVATION_TERM);
        Payment payment = new Payment(purchase, card.person(), wanted, at, due, Amount.ZERO);
        boolean followsClosely = needsPause && pause.compareTo(MIN_PAUSE_WITHOUT_REVIEW) < 0;
        boolean isHeld = followsClosely && wanted != Booking.CLAIMED; // the issuer reviews a claim anyway
        return book(context, id, payment, isHeld ? Booking.HELD : wanted);
    }

    private void requireAdmitted(CallContext context, Purchase purchase) throws ContractRevert {
        Shop shop = tables.shop(context, purchase.scheme(), purchase.shop());
        boolean offersProduct = shop.products().isEmpty() || shop.products().contains(purchase.product());
        require(shop.admission() == Admission.ADMITTED && offersProduct, new NotAdmitted(shop.admission()));
    }

    private void requireWithinTerms(CallContext context, Purchase purchase, Instant at) throws ContractRevert {
        Plan plan = tables.plan(context, purchase.scheme());
        Terms terms = plan.terms();
        require(plan.state() == State.ACTIVE, new WrongState(plan.state()));
        require(!at.isBefore(terms.from()), new OutsideTerm(terms.from(), terms.until()));
        requireBeforeEnd(context, plan, at);
        requireAtMost(terms.smallest(), purchase.amount(), new TooSmall(terms.smallest()));
    }

    private void requireInStock(CallContext context, Purchase purchase, Hash person) throws ContractRevert {
        Sold toAll = new Sold(purchase.scheme(), purchase.product(), Optional.empty());
        Optional<Limits> limits = tables.limits().get(context, toAll);
        if (limits.isEmpty()) {
            return;
        }
        Amount leftInAll = remaining(limits.get().all(), sold(context, toAll));
        requireAtMost(purchase.amount(), leftInAll, new SoldOut(leftInAll));
        Sold toPerson = new Sold(purchase.scheme(), purchase.product(), Optional.of(person));
        Amount leftForPerson = remaining(limits.get().each(), sold(context, toPerson));
        requireAtMost(purchase.amount(), leftForPerson, new LimitReached(leftForPerson));
    }

    private Amount sold(CallContext context, Sold key) {
        return tables.sold().get(context, key).orElse(Amount.ZERO);
    }

    /** Adds units, which may be negative, to what is sold of a product in all and to one person. */
    private void countSold(CallContext context, Purchase purchase, Hash person, long units) {
        Sold toAll = new Sold(purchase.scheme(), purchase.product(), Optional.empty());
        Sold toPerson = new Sold(purchase.scheme(), purchase.product(), Optional.of(person));
        for (Sold key : List.of(toAll, toPerson)) {
            tables.sold().update(context, key, Amount.ZERO, before -> EntitlementRecords.add(before, units));
        }
    }

    Booking confirm(Confirm call, CallContext context) throws ContractRevert {
        Payment payment = unfinished(context, call.payment());
        Purchase purchase = payment.purchase();
        boolean isReserved = payment.booking() == Booking.RESERVED;
        boolean isDue = isDue(context, payment);
        boolean isFromShop = context.sender().equals(purchase.shop());
        boolean needsNoIssuer = isReserved && (isDue || isFromShop);
        if (!needsNoIssuer) {
            requireIssuer(context, purchase.scheme(), tables.inCents(context, purchase.scheme(), purchase.amount()));
        }
        return book(context, call.payment(), payment, afterConfirmation(context, payment));
    }

    private Booking afterConfirmation(CallContext context, Payment payment) {
        boolean shopHasLeft = !isShopAdmitted(context, payment.purchase());
        if (shopHasLeft && payment.booking() != Booking.CLAIMED) { // a claim has no shop
            return Booking.CANCELLED;
        }
        boolean awaitsDelivery = payment.purchase().later() && payment.booking() != Booking.RESERVED;
        return awaitsDelivery ? Booking.RESERVED : Booking.PAID;
    }

    Booking cancel(Cancel call, CallContext context) throws ContractRevert {
        Payment payment = unfinished(context, call.payment());
        Purchase purchase = payment.purchase();
        boolean holderMayCancel = purchase.later() && !isDue(context, payment); // else the holder may have the goods
        boolean isFromHolder = context.sender().equals(call.payment().card());
        boolean isFromShop = context.sender().equals(purchase.shop());
        boolean needsNoIssuer = isFromShop || (isFromHolder && holderMayCancel);
        if (!needsNoIssuer) {
            requireIssuer(context, purchase.scheme());
        }
        return book(context, call.payment(), payment, Booking.CANCELLED);
    }

    void refund(Refund call, CallContext context) throws ContractRevert {
        Optional<Payment> found = tables.payments().get(context, call.payment());
        Optional<Booking> booking = found.map(Payment::booking);
        require(booking.equals(Optional.of(Booking.PAID)), new WrongBooking(booking));
        Payment payment = found.get();
        Purchase purchase = payment.purchase();

        // A shop that has left earns nothing more from which a refund could be taken, and neither does a claimant.
        boolean isFromAdmittedShop =
                isShopAdmitted(context, purchase) && context.sender().equals(purchase.shop());
        boolean isClaim = purchase.shop().equals(call.payment().card());
        if (!isFromAdmittedShop || isClaim) {
            requireIssuer(context, purchase.scheme());
        }
        Amount refundable = purchase.amount().minus(payment.refunded());
        requireAtMost(call.amount(), refundable, new NotEnoughLeft(refundable));

        long units = call.amount().units();
        tables.changeBudget(context, new Owner(purchase.scheme(), payment.person()), BudgetChange.refund(units));
        returnToCardAndStock(context, call.payment(), payment, units);
        addEarnings(context, purchase, -units);
        putPayment(
                context,
                call.payment(),
                payment.with(Booking.PAID, payment.refunded().plus(call.amount())));
    }

    /** A payment that is neither paid nor cancelled; reverts for any other. */
    private Payment unfinished(CallContext context, PaymentId id) throws ContractRevert {
        Optional<Payment> payment = tables.payments().get(context, id);
        Optional<Booking> booking = payment.map(Payment::booking);
        require(booking.isPresent(), new WrongBooking(booking));
        require(booking.get() != Booking.PAID && booking.get() != Booking.CANCELLED, new WrongBooking(booking));
        return payment.get();
    }

    private static boolean isDue(CallContext context, Payment payment) {
        return !running(context, context.timestamp()).isBefore(payment.due());
    }

    private boolean isShopAdmitted(CallContext context, Purchase purchase) {
        return tables.shop(context, purchase.scheme(), purchase.shop()).admission() == Admission.ADMITTED;
    }

    /** Moves a payment whose amount is reserved to its next state, and returns that. */
    private Booking book(CallContext context, PaymentId id, Payment payment, Booking next) throws ContractRevert {
        Purchase purchase = payment.purchase();
        Owner owner = new Owner(purchase.scheme(), payment.person());
        long units = purchase.amount().units();
        Deadline deadline = new Deadline(payment.due(), id);
        tables.deadlines().remove(context, deadline);
        if (next == Booking.RESERVED) {
            tables.deadlines().put(context, deadline, true);
        } else if (next == Booking.PAID) {
            tables.changeBudget(context, owner, BudgetChange.payReserved(units));
            addEarnings(context, purchase, units);
        } else if (next == Booking.CANCELLED) {
            tables.changeBudget(context, owner, BudgetChange.cancelReserved(units));
            returnToCardAndStock(context, id, payment, units);
        }
        putPayment(context, id, payment.with(next, payment.refunded()));
        return next;
    }

    private void returnToCardAndStock(CallContext context, PaymentId id, Payment payment, long units) {
        Member cardKey = new Member(payment.purchase().scheme(), id.card());
        Card card = tables.cards().get(context, cardKey).orElseThrow();
        tables.cards().put(context, cardKey, card.spend(-units));
        countSold(context, payment.purchase(), payment.person(), -units);
    }

    private void addEarnings(CallContext context, Purchase purchase, long units) {
        Member shop = new Member(purchase.scheme(), purchase.shop());
        tables.shops().update(context, shop, Shop.NEW, old -> old.plusEarned(units));
    }

    private void putPayment(CallContext context, PaymentId id, Payment payment) {
        tables.payments().put(context, id, payment);
        context.emit(new Booked(id, payment));
    }
}
