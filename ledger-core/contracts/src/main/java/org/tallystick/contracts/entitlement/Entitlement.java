package org.tallystick.contracts.entitlement;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * Schemes in which a town grants people a budget in euros, or a number of uses, for a purpose. They spend it at admitted shops,
 * which the town pays later. The name of a scheme, such as {@code delft/kindpakket/2026}, is the scope of two roles: {@link
 * #ISSUER} and {@link #PAYER}.
 */
public final class Entitlement extends EntitlementRecords {
    /** The role that runs a scheme: its terms, shops and rights. Its amount is what one right can be worth in cents. */
    public static final String ISSUER = "issuer";

    /** The role that pays shops out. Its amount is for one payout in cents. */
    public static final String PAYER = "payer";

    private static final Duration REFUSED = Duration.ofSeconds(5); // for so long after a payment there is no other
    private static final Duration HELD = Duration.ofSeconds(15); // for so long the issuer looks at it first
    private static final Duration RESERVATION = Duration.ofDays(14); // then the shop gets it without further word

    private final StateMap<Scheme, Plan> plans = table("plans", Scheme.class, Plan.class);
    private final StateMap<Owner, Right> rights = table("rights", Owner.class, Right.class);
    private final StateMap<Member, Card> cards = lookup("cards", Member.class, Card.class);
    private final StateMap<Member, Shop> shops = table("shops", Member.class, Shop.class);
    private final StateMap<PaymentId, Payment> payments = lookup("payments", PaymentId.class, Payment.class);
    private final StateMap<Sold, Limits> limits = lookup("limits", Sold.class, Limits.class);
    private final StateMap<Sold, Amount> sold = lookup("sold", Sold.class, Amount.class);
    private final StateMap<Deadline, Boolean> deadlines = table("deadlines", Deadline.class, Boolean.class);

    private final StateMap<AccountId, Long> periods = lookup("periods", AccountId.class, Long.class); // the last closed
    private final StateMap<PayoutId, Payout> payouts = lookup("payouts", PayoutId.class, Payout.class);
    private final int lateDays;

    /** Version 1, in which a shop has seven days to enter a sale. */
    public Entitlement() {
        this(1, 7);
    }

    /** A version in which a shop has so many days to enter a sale that it made offline or on paper. */
    public Entitlement(int version, int lateDays) {
        super("entitlement", version);
        this.lateDays = lateDays;
        act(SetScheme.class, this::setScheme);
        act(SetLimits.class, (set, context) -> {
            requireIssuer(context, set.scheme(), Amount.ZERO);
            limits.put(context, new Sold(set.scheme(), set.product(), Optional.empty()), set.limits());
        });
        act(
                Join.class,
                (join, context) -> admit(
                        context,
                        new Member(join.scheme(), context.sender()),
                        join.takesPart() ? Admission.REQUESTED : Admission.LEFT,
                        join.products()));
        act(Admit.class, (admit, context) -> {
            requireIssuer(context, admit.scheme(), Amount.ZERO);
            Admission next = admit.admitted() ? Admission.ADMITTED : Admission.DECLINED;
            admit(context, new Member(admit.scheme(), admit.shop()), next, admit.products());
        });
        act(Issue.class, this::issue);
        act(Correct.class, this::correct);
        act(SetCard.class, this::setCard);
        act(IssueCoupon.class, (coupon, context) -> {
            requireIssuerOf(context, coupon.owner().scheme(), coupon.upTo());
            if (cards.get(context, new Member(coupon.owner().scheme(), coupon.card()))
                    .isEmpty()) {
                putCard(context, coupon.owner(), coupon.card(), coupon.upTo(), true);
            }
        });
        call(Pay.class, this::pay);
        call(Confirm.class, this::confirm);
        call(Cancel.class, this::cancel);
        act(Refund.class, this::refund);
        call(PayOut.class, this::payOut);
        act(ClosePeriod.class, this::closePeriod);
        act(Settle.class, this::settle);
        act(Redeem.class, this::redeem);
        act(ClaimBack.class, this::claimBack);
        act(Reimburse.class, this::reimburse);
        query(ScanOf.class, this::scan);
        query(CardOf.class, (of, state) -> cards.get(state, of.card()));
        query(
                Due.class,
                (due, state) -> deadlines.entries(state).first(100).stream()
                        .filter(entry ->
                                !running(state, due.now()).isBefore(entry.key().at()))
                        .map(entry -> new Confirm(entry.key().payment()))
                        .toList());
        query(
                Spendable.class,
                (of, state) -> plans.get(state, of.scheme())
                        .filter(plan -> plan.state() != State.CLOSED
                                && running(state, of.now()).isBefore(plan.end()))
                        .map(plan -> plan.budget().left())
                        .orElse(Amount.ZERO));
        query(PlanOf.class, (of, state) -> plans.get(state, of.scheme()));
        query(RightOf.class, (of, state) -> rights.get(state, of.owner()));
        query(PaymentOf.class, (of, state) -> payments.get(state, of.payment()));
        query(
                ShopOf.class,
                (of, state) ->
                        shops.get(state, new Member(of.scheme(), of.shop())).orElse(Shop.NEW));
    }

    private Optional<AtTill> scan(ScanOf of, StateReader state) {
        Scheme scheme = of.card().scheme();
        Shop shop = shops.get(state, new Member(scheme, of.shop())).orElse(Shop.NEW);
        return cards.get(state, of.card())
                .flatMap(card -> rights.get(state, new Owner(scheme, card.person()))
                        .map(right ->
                                new AtTill(card, right, plans.get(state, scheme).orElseThrow(), shop.admission())));
    }

    private static void requireIssuer(CallContext context, Scheme scheme, Amount cents) throws ContractRevert {
        context.requireRole(ISSUER, scheme.name(), cents);
    }

    private void requireIssuerOf(CallContext context, Scheme scheme, Amount units) throws ContractRevert {
        requireIssuer(context, scheme, units.times(plan(context, scheme).terms().cents()));
    }

    private Plan plan(CallContext context, Scheme scheme) throws ContractRevert {
        return plans.get(context, scheme).orElseThrow(() -> new ContractRevert(new WrongState(State.WAITING)));
    }

    private Right right(CallContext context, Owner owner) throws ContractRevert {
        return rights.get(context, owner).orElseThrow(() -> new ContractRevert(new NoRight()));
    }

    private void setScheme(SetScheme call, CallContext context) throws ContractRevert {
        requireIssuer(context, call.scheme(), Amount.ZERO);
        Instant end = call.terms().until().minus(context.stoppedFor(context.timestamp()));
        Plan old = plans.get(context, call.scheme()).orElse(new Plan(State.WAITING, call.terms(), end, Budget.NONE));
        boolean waits = old.state() == State.WAITING;
        boolean keepsTerms = call.terms().equals(old.terms())
                || (waits && old.budget().granted().isZero());
        boolean possible = old.state() != State.CLOSED && keepsTerms && (waits || call.state() != State.WAITING);
        require(call.terms().cents() >= 1, new TooSmall(Amount.of(1)));
        require(possible, new WrongState(old.state()));
        plans.put(context, call.scheme(), new Plan(call.state(), call.terms(), waits ? end : old.end(), old.budget()));
    }

    private void admit(CallContext context, Member shop, Admission next, List<Product> products) throws ContractRevert {
        plan(context, shop.scheme());
        shops.update(context, shop, Shop.NEW, old -> old.with(next, products));
    }

    /** Changes the budget of a person, and with it that of the scheme. */
    private void change(CallContext context, Owner owner, long grant, long reserve, long pay, long refund)
            throws ContractRevert {
        Right right = right(context, owner);
        Budget own = right.budget().plus(grant, reserve, pay, refund);
        rights.put(context, owner, new Right(own, right.active(), right.lastPayment()));
        Plan plan = plan(context, owner.scheme());
        Budget all = plan.budget().plus(grant, reserve, pay, refund);
        plans.put(context, owner.scheme(), new Plan(plan.state(), plan.terms(), plan.end(), all));
    }

    /** Checks what a person is to have, and that the sender may grant it. */
    private void requireGrantable(CallContext context, Owner owner, Amount before, Amount after) throws ContractRevert {
        Plan plan = plan(context, owner.scheme());
        Terms terms = plan.terms();
        requireIssuer(context, owner.scheme(), after.times(terms.cents()));
        require(plan.state() != State.CLOSED, new WrongState(plan.state()));
        requireBeforeEnd(context, plan, context.timestamp());
        requireAtMost(after, terms.each(), new LimitReached(terms.each()));
        Amount others = plan.budget().granted().minus(before);
        requireAtMost(others.plus(after), terms.total(), new SoldOut(remaining(terms.total(), others)));
    }

    private void issue(Issue call, CallContext context) throws ContractRevert {
        Owner owner = call.owner();
        requireGrantable(context, owner, Amount.ZERO, call.amount());
        require(rights.get(context, owner).isEmpty(), new AlreadyIssued(owner.person()));
        rights.put(context, owner, new Right(Budget.NONE, true, Instant.EPOCH));
        change(context, owner, call.amount().units(), 0, 0, 0);
        context.emit(new Granted(owner, call.amount(), true, ""));
        putCard(context, owner, call.card(), AccessContract.ANY_AMOUNT, false);
    }

    private void correct(Correct call, CallContext context) throws ContractRevert {
        Right right = right(context, call.owner());
        Amount before = right.budget().granted();
        Amount left = right.budget().left();
        requireGrantable(context, call.owner(), before, call.granted());
        requireAtMost(before, call.granted().plus(left), new NotEnoughLeft(left));
        rights.put(context, call.owner(), new Right(right.budget(), call.active(), right.lastPayment()));
        change(context, call.owner(), call.granted().units() - before.units(), 0, 0, 0);
        context.emit(new Granted(call.owner(), call.granted(), call.active(), call.reason()));
    }

    private void setCard(SetCard call, CallContext context) throws ContractRevert {
        Owner owner = call.owner();
        Amount budget = right(context, owner).budget().granted();
        Optional<Card> own = cards.get(context, new Member(owner.scheme(), context.sender()))
                .filter(card ->
                        card.person().equals(owner.person()) && card.limit().equals(AccessContract.ANY_AMOUNT));
        if (own.isEmpty()) {
            requireIssuerOf(context, owner.scheme(), call.upTo().isZero() ? Amount.ZERO : budget);
        }
        putCard(context, owner, call.card(), call.upTo(), false);
    }

    /** A card that belongs to another person stays theirs. */
    private void putCard(CallContext context, Owner owner, AccountId account, Amount upTo, boolean once)
            throws ContractRevert {
        Member key = new Member(owner.scheme(), account);
        Optional<Card> old = cards.get(context, key);
        require(old.isEmpty() || old.get().person().equals(owner.person()), new AlreadyIssued(owner.person()));
        cards.put(context, key, new Card(owner.person(), upTo, Amount.ZERO, once));
        context.emit(new CardSet(owner, account, upTo));
    }

    private Booking pay(Pay call, CallContext context) throws ContractRevert {
        Purchase purchase = call.consent().statement().purchase();
        PaymentId id = accept(context, call.consent(), purchase);
        requireAdmitted(context, purchase);
        return reserve(context, id, purchase, purchase.later() ? Booking.RESERVED : Booking.PAID, Optional.empty());
    }

    private void redeem(Redeem call, CallContext context) throws ContractRevert {
        Pass pass = call.pass().statement();
        Purchase purchase = new Purchase(pass.scheme(), context.sender(), call.product(), call.amount(), false);
        PaymentId id = accept(context, call.pass(), purchase);
        requireAdmitted(context, purchase);
        requireAtMost(call.amount(), pass.upTo(), new AboveConsent(pass.upTo()));
        Duration age = Duration.between(call.soldAt(), context.timestamp());
        require(age.toDays() < lateDays && age.toMinutes() > -15, new TooLate(lateDays));
        reserve(context, id, purchase, Booking.PAID, Optional.of(call.soldAt()));
    }

    private void claimBack(ClaimBack call, CallContext context) throws ContractRevert {
        Pass pass = call.pass().statement();
        requireIssuer(context, pass.scheme(), Amount.ZERO);
        require(pass.submitter().isPresent(), new AboveConsent(Amount.ZERO));
        Purchase bill = new Purchase(pass.scheme(), call.pass().signer(), new Product(""), pass.upTo(), false);
        reserve(context, accept(context, call.pass(), bill), bill, Booking.CLAIMED, Optional.of(context.timestamp()));
    }

    private PaymentId accept(CallContext context, Signed<?> consent, Purchase purchase) throws ContractRevert {
        PaymentId id = new PaymentId(consent.signer(), consent.statement().number());
        Optional<Payment> before = payments.get(context, id);
        if (before.isPresent() && before.get().purchase().equals(purchase)) {
            throw new ContractRevert(
                    new AlreadyBooked(before.get().booking(), before.get().at()));
        }
        context.accept(consent);
        return id;
    }

    private void requireAdmitted(CallContext context, Purchase purchase) throws ContractRevert {
        Shop shop = shop(context, purchase);
        boolean offered = shop.products().isEmpty() || shop.products().contains(purchase.product());
        require(shop.admission() == Admission.ADMITTED && offered, new NotAdmitted(shop.admission()));
    }

    /** The holder takes the place of the shop, and is paid out like one. */
    private void reimburse(Reimburse call, CallContext context) throws ContractRevert {
        PaymentId id = new PaymentId(context.sender(), call.number());
        Purchase bill = new Purchase(call.scheme(), id.card(), call.product(), call.amount(), false);
        reserve(context, id, bill, Booking.CLAIMED, Optional.empty());
    }

    /** A pass has {@code soldAt}. It needs no pause after the last payment: a second scan shows the same number. */
    private Booking reserve(
            CallContext context, PaymentId id, Purchase purchase, Booking wanted, Optional<Instant> soldAt)
            throws ContractRevert {
        Optional<Booking> earlier = payments.get(context, id).map(Payment::booking);
        require(earlier.isEmpty(), new WrongBooking(earlier));
        Instant at = soldAt.orElse(context.timestamp());
        requireOpen(context, purchase, at.isAfter(context.timestamp()) ? context.timestamp() : at);
        Member member = new Member(purchase.scheme(), id.card());
        Card card = cards.get(context, member).orElseThrow(() -> new ContractRevert(new NoRight()));
        Owner owner = new Owner(purchase.scheme(), card.person());
        Right right = right(context, owner);
        require(right.active(), new Blocked());
        Duration since = soldAt.isPresent() ? HELD : Duration.between(right.lastPayment(), context.timestamp());
        require(since.compareTo(REFUSED) >= 0, new TooSoon(right.lastPayment()));
        Amount left = right.budget().left();
        requireAtMost(purchase.amount(), left, new NotEnoughLeft(left));
        requireAtMost(purchase.amount(), card.left(), new NotEnoughLeft(card.left()));
        requireInStock(context, purchase, card.person());
        cards.put(context, member, card.spend(purchase.amount().units()));
        rights.put(context, owner, new Right(right.budget(), true, context.timestamp()));
        change(context, owner, 0, purchase.amount().units(), 0, 0);
        count(context, purchase, card.person(), purchase.amount().units());
        Instant due = running(context, context.timestamp()).plus(RESERVATION);
        Payment payment = new Payment(purchase, card.person(), wanted, at, due, Amount.ZERO);
        return book(
                context, id, payment, since.compareTo(HELD) < 0 && wanted != Booking.CLAIMED ? Booking.HELD : wanted);
    }

    private void requireOpen(CallContext context, Purchase purchase, Instant at) throws ContractRevert {
        Plan plan = plan(context, purchase.scheme());
        Terms terms = plan.terms();
        require(plan.state() == State.ACTIVE, new WrongState(plan.state()));
        require(!at.isBefore(terms.from()), new OutsideTerm(terms.from(), terms.until()));
        requireBeforeEnd(context, plan, at);
        requireAtMost(terms.smallest(), purchase.amount(), new TooSmall(terms.smallest()));
    }

    private Shop shop(CallContext context, Purchase purchase) {
        return shops.get(context, new Member(purchase.scheme(), purchase.shop()))
                .orElse(Shop.NEW);
    }

    private void requireInStock(CallContext context, Purchase purchase, Hash person) throws ContractRevert {
        Sold all = new Sold(purchase.scheme(), purchase.product(), Optional.empty());
        Optional<Limits> limit = limits.get(context, all);
        if (limit.isPresent()) {
            Amount left = remaining(limit.get().all(), sold.get(context, all).orElse(Amount.ZERO));
            requireAtMost(purchase.amount(), left, new SoldOut(left));
            Sold own = new Sold(purchase.scheme(), purchase.product(), Optional.of(person));
            Amount more = remaining(limit.get().each(), sold.get(context, own).orElse(Amount.ZERO));
            requireAtMost(purchase.amount(), more, new LimitReached(more));
        }
    }

    private void count(CallContext context, Purchase purchase, Hash person, long units) {
        for (Optional<Hash> who : List.of(Optional.<Hash>empty(), Optional.of(person))) {
            Sold key = new Sold(purchase.scheme(), purchase.product(), who);
            sold.update(context, key, Amount.ZERO, before -> add(before, units));
        }
    }

    /** Brings a payment for which the amount is set aside into its next state. */
    private Booking book(CallContext context, PaymentId id, Payment payment, Booking next) throws ContractRevert {
        Purchase purchase = payment.purchase();
        Owner owner = new Owner(purchase.scheme(), payment.person());
        long units = purchase.amount().units();
        deadlines.remove(context, new Deadline(payment.due(), id));
        if (next == Booking.RESERVED) {
            deadlines.put(context, new Deadline(payment.due(), id), true);
        } else if (next == Booking.PAID) {
            change(context, owner, 0, -units, units, 0);
            earn(context, purchase, units);
        } else if (next == Booking.CANCELLED) {
            change(context, owner, 0, -units, 0, 0);
            giveBack(context, id, payment, units);
        }
        note(context, id, payment.with(next, payment.refunded()));
        return next;
    }

    private void giveBack(CallContext context, PaymentId id, Payment payment, long units) {
        Member card = new Member(payment.purchase().scheme(), id.card());
        cards.put(context, card, cards.get(context, card).orElseThrow().spend(-units));
        count(context, payment.purchase(), payment.person(), -units);
    }

    private void note(CallContext context, PaymentId id, Payment payment) {
        payments.put(context, id, payment);
        context.emit(new Booked(id, payment));
    }

    private void earn(CallContext context, Purchase purchase, long units) {
        Member shop = new Member(purchase.scheme(), purchase.shop());
        shops.update(context, shop, Shop.NEW, old -> old.plus(units, 0));
    }

    private Payment open(CallContext context, PaymentId id) throws ContractRevert {
        Optional<Payment> payment = payments.get(context, id);
        Optional<Booking> booking = payment.map(Payment::booking);
        boolean open = booking.isPresent() && booking.get() != Booking.PAID && booking.get() != Booking.CANCELLED;
        require(open, new WrongBooking(booking));
        return payment.get();
    }

    /** What was reserved at a shop that has left meanwhile goes back to the holder. */
    private Booking confirm(Confirm call, CallContext context) throws ContractRevert {
        Payment payment = open(context, call.payment());
        boolean reserved = payment.booking() == Booking.RESERVED;
        boolean due = isDue(context, payment);
        if (!reserved || (!due && !context.sender().equals(payment.purchase().shop()))) {
            requireIssuerOf(
                    context, payment.purchase().scheme(), payment.purchase().amount());
        }
        boolean there = shop(context, payment.purchase()).admission() == Admission.ADMITTED;
        Booking next = payment.purchase().later() && !reserved ? Booking.RESERVED : Booking.PAID;
        return book(
                context,
                call.payment(),
                payment,
                there || payment.booking() == Booking.CLAIMED ? next : Booking.CANCELLED);
    }

    private Booking cancel(Cancel call, CallContext context) throws ContractRevert {
        Payment payment = open(context, call.payment());
        AccountId sender = context.sender();
        boolean holderMay = payment.purchase().later() && !isDue(context, payment); // else it may have the goods
        if (!sender.equals(payment.purchase().shop())
                && !(holderMay && sender.equals(call.payment().card()))) {
            requireIssuer(context, payment.purchase().scheme(), Amount.ZERO);
        }
        return book(context, call.payment(), payment, Booking.CANCELLED);
    }

    private void refund(Refund call, CallContext context) throws ContractRevert {
        Optional<Payment> found = payments.get(context, call.payment());
        Optional<Booking> booking = found.map(Payment::booking);
        require(booking.equals(Optional.of(Booking.PAID)), new WrongBooking(booking));
        Payment payment = found.get();
        Purchase purchase = payment.purchase();
        // A shop that has left earns nothing more from which a refund could be taken.
        boolean there = shop(context, purchase).admission() == Admission.ADMITTED;
        if (!there
                || !context.sender().equals(purchase.shop())
                || purchase.shop().equals(call.payment().card())) {
            requireIssuer(context, purchase.scheme(), Amount.ZERO);
        }
        Amount left = purchase.amount().minus(payment.refunded());
        requireAtMost(call.amount(), left, new NotEnoughLeft(left));
        long units = call.amount().units();
        change(context, new Owner(purchase.scheme(), payment.person()), 0, 0, 0, units);
        giveBack(context, call.payment(), payment, units);
        earn(context, purchase, -units);
        Amount all = payment.refunded().plus(call.amount());
        note(context, call.payment(), payment.with(Booking.PAID, all));
    }

    private Amount payOut(PayOut call, CallContext context) throws ContractRevert {
        Member member = new Member(call.scheme(), call.shop());
        Shop shop = shops.get(context, member).orElse(Shop.NEW);
        Amount due = remaining(shop.earned(), shop.paidOut());
        Amount cents = due.times(plan(context, call.scheme()).terms().cents());
        context.requireRole(PAYER, call.scheme().name(), cents);
        require(!due.isZero(), new NothingDue());
        shops.put(context, member, shop.plus(0, due.units()));
        long period = periods.get(context, context.sender()).orElse(0L) + 1;
        PayoutId id = new PayoutId(context.sender(), period, member);
        Amount before = payouts.get(context, id).map(Payout::units).orElse(Amount.ZERO);
        putPayout(context, id, new Payout(before.plus(due), Settlement.ORDERED, Hash.ZERO));
        return cents;
    }

    private void putPayout(CallContext context, PayoutId id, Payout payout) {
        payouts.put(context, id, payout);
        context.emit(new PaidOut(id, payout));
    }

    private void closePeriod(ClosePeriod call, CallContext context) throws ContractRevert {
        context.requireRole(PAYER, call.scope(), Amount.ZERO);
        if (call.period() == periods.get(context, context.sender()).orElse(0L) + 1) {
            periods.put(context, context.sender(), call.period());
            context.emit(new PeriodClosed(context.sender(), call.period()));
        }
    }

    private void settle(Settle call, CallContext context) throws ContractRevert {
        PayoutId id = call.payout();
        context.requireRole(PAYER, id.payee().scheme().name(), Amount.ZERO);
        long closed = periods.get(context, context.sender()).orElse(0L);
        require(id.payer().equals(context.sender()) && id.period() <= closed, new NothingDue());
        Payout payout = payouts.get(context, id).orElseThrow(() -> new ContractRevert(new NothingDue()));
        if (call.settlement().compareTo(payout.settlement()) > 0) {
            long back =
                    call.settlement() == Settlement.RETURNED ? payout.units().units() : 0;
            shops.update(context, id.payee(), Shop.NEW, old -> old.plus(0, -back));
            putPayout(context, id, new Payout(payout.units(), call.settlement(), call.entry()));
        }
    }
}
