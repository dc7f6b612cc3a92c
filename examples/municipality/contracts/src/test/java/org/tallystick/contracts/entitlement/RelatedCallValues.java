package org.tallystick.contracts.entitlement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Collect;
import org.tallystick.contracts.entitlement.HolderRecords.Deed;
import org.tallystick.contracts.entitlement.HolderRecords.SetRecoveryKey;
import org.tallystick.contracts.entitlement.HolderRecords.Withdraw;
import org.tallystick.contracts.entitlement.PaymentRecords.ApproveClaim;
import org.tallystick.contracts.entitlement.PaymentRecords.Bill;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.contracts.entitlement.PayoutRecords.Balance;
import org.tallystick.contracts.entitlement.PayoutRecords.ClosePeriod;
import org.tallystick.contracts.entitlement.PayoutRecords.Offset;
import org.tallystick.contracts.entitlement.PayoutRecords.PayOut;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.PayoutRecords.Repay;
import org.tallystick.contracts.entitlement.PayoutRecords.Settle;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.PayoutRecords.WriteOff;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.Correct;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.LetterId;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.TopUp;
import org.tallystick.contracts.entitlement.RightRecords.UnblockRight;
import org.tallystick.contracts.entitlement.SchemeRecords.Admission;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Wish;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/**
 * Related values for a random call: a right with one of its cards, a shop, a payment and so on. A call whose fields all come
 * from one such set is reasonably likely to succeed.
 */
final class RelatedCallValues {
    private static final long PRICE = 450;

    final Scheme scheme;
    final AccountId right;
    final AccountId card;
    final AccountId shop;
    final AccountId letter;
    final Payee payee;
    final PaymentId payment;
    final PayoutId payout;
    final Settlement settlement;
    final Bill bill;
    final Medium medium;
    final Mode mode;
    final Quantity quantity;
    final Amount amount;

    private final SplittableRandom random;

    /** @param aim the call or deed that is to be made */
    RelatedCallValues(Class<?> aim, EntitlementActors cast, EntitlementBooks books, SplittableRandom random) {
        this.random = random;
        payment = pick(books.payments(), (id, found) -> suits(aim, found)).orElse(new PaymentId(cast.outsider, 0));
        Optional<Sale> sale = Optional.ofNullable(books.payments().get(payment))
                .map(Payment::sale)
                .filter(any -> isAboutPayment(aim));
        Optional<LetterId> suitable = pick(
                books.letters(),
                (id, found) -> aim == SetRecoveryKey.class
                        || found.phone()
                                .map(books.cards()::get)
                                .map(phone -> phone.state() == CardState.MOVED)
                                .orElse(true));
        letter = suitable.map(id -> books.letters().get(id).key()).orElse(cast.outsider);
        card = pick(
                        books.cards(),
                        (id, found) -> suits(aim, found)
                                && sale.stream().allMatch(own -> own.right().equals(found.right())))
                .orElse(cast.outsider);
        Optional<Card> known = Optional.ofNullable(books.cards().get(card));
        right = suitable.filter(any -> aim == Activate.class || aim == SetRecoveryKey.class)
                .map(LetterId::right)
                .or(() -> sale.map(Sale::right))
                .or(() -> known.filter(any -> aim != UnblockRight.class).map(Card::right))
                .or(() -> pick(books.rights(), (id, found) -> found.blocked()))
                .orElse(cast.outsider);
        boolean isAnyScheme =
                aim == Issue.class || aim == SetScheme.class || !books.rights().containsKey(right);
        Optional<Payee> stopped =
                pick(books.admissions(), (id, found) -> reopens(aim, id, books) && cast.shops.contains(id.account()));
        scheme = stopped.map(Payee::scheme)
                .orElseGet(() -> isAnyScheme
                        ? pick(EntitlementActors.SCHEMES)
                        : books.rights().get(right).scheme());
        shop = sale.map(Sale::payee).or(() -> stopped.map(Payee::account)).orElse(pick(cast.shops));
        payee = pick(books.balances(), (id, found) -> stopped.isEmpty() && suits(aim, found))
                .orElse(new Payee(scheme, shop));
        payout = payoutFor(aim, cast, books);
        boolean mayReturn = cast.payouts.get(payout) == Settlement.DEBITED || random.nextInt(4) == 0;
        settlement = mayReturn
                ? Settlement.RETURNED
                : pick(List.of(Settlement.REJECTED, Settlement.REJECTED, Settlement.DEBITED));
        bill = aim == ApproveClaim.class && cast.bills.containsKey(payment)
                ? cast.bills.get(payment)
                : new Bill(right, EntitlementFixture.hash("bill " + random.nextLong()));
        medium = aim == IssueCoupon.class ? Medium.COUPON : aim == IssueCard.class ? Medium.CARD : Medium.PHONE;
        mode = modeOf(known.map(Card::medium).orElse(Medium.PHONE));
        quantity = quantityFor(aim, sale);
        Balance balance = books.balances().getOrDefault(payee, Balance.NONE);
        amount = aim == PayOut.class
                ? balance.payable()
                : Amount.of(aim == ClosePeriod.class ? 1_000_000 : random.nextInt(1, 60));
    }

    static Rules rulesOf(Scheme scheme) {
        return scheme.equals(EntitlementActors.USES)
                ? Rules.uses(PRICE)
                : Rules.money().withClaims();
    }

    private PayoutId payoutFor(Class<?> aim, EntitlementActors cast, EntitlementBooks books) {
        boolean isNew = aim == PayOut.class || aim == ClosePeriod.class;
        Settlement from = aim == Settle.class && random.nextBoolean() ? Settlement.DEBITED : Settlement.ORDERED;
        return pick(
                        cast.payouts,
                        (id, found) -> !isNew
                                && found == from
                                && id.period()
                                        < books.openPeriods()
                                                .get(id.payee().scheme().town()))
                .orElse(new PayoutId(books.openPeriods().get(payee.scheme().town()), payee));
    }

    private Quantity quantityFor(Class<?> aim, Optional<Sale> sale) {
        Rules rules = rulesOf(scheme);
        if (sale.isPresent() && (aim == ApproveClaim.class || random.nextBoolean())) {
            return rules.quantity(sale.get().amount());
        }
        boolean isGrant = aim == Issue.class || aim == Correct.class;
        boolean isPaper = medium != Medium.PHONE;
        int cents = isGrant ? random.nextInt(5_000, 30_000) : random.nextInt(450, isPaper ? 5_000 : 1_400);
        return rules.quantity(Amount.of(cents));
    }

    private Mode modeOf(Medium paying) {
        return switch (paying) {
            case PHONE -> pick(List.of(Mode.values()));
            case CARD -> Mode.EXACT;
            case COUPON -> Mode.UP_TO;
        };
    }

    /** Whether the call would let a shop sell again. */
    private static boolean reopens(Class<?> aim, Payee shop, EntitlementBooks books) {
        Admission admission = books.admissions().get(shop);
        return (aim == Reinstate.class && books.isSuspended(shop))
                || (aim == Admit.class
                        && (!admission.admitted() || !admission.products().isEmpty()))
                || (aim == Join.class && admission.wish() == Wish.LEAVE)
                || (aim == SetState.class && books.plans().get(shop.scheme()).state() != State.ACTIVE);
    }

    private static boolean isAboutPayment(Class<?> aim) {
        return List.of(
                        Confirm.class,
                        Cancel.class,
                        Refund.class,
                        WriteOff.class,
                        ApproveClaim.class,
                        Collect.class,
                        Withdraw.class)
                .contains(aim);
    }

    private static boolean suits(Class<?> aim, Payment payment) {
        if (aim == WriteOff.class) {
            return !payment.uncovered().isZero();
        } else if (aim == Refund.class) {
            return payment.booking() == Booking.PAID && payment.refunded().isZero();
        } else if (aim == ApproveClaim.class) {
            return payment.booking() == Booking.CLAIMED;
        }
        return aim == Collect.class
                ? payment.booking() == Booking.RESERVED
                : payment.booking() != Booking.PAID && payment.booking() != Booking.CANCELLED;
    }

    private static boolean suits(Class<?> aim, Card card) {
        Medium needed =
                aim == TopUp.class ? Medium.CARD : Deed.class.isAssignableFrom(aim) ? Medium.PHONE : card.medium();
        return card.isActive() && card.medium() == needed;
    }

    private static boolean suits(Class<?> aim, Balance balance) {
        if (aim == Offset.class) {
            return !balance.owed().isZero() && !balance.debt().isZero();
        }
        return !(aim == Repay.class ? balance.repayable() : balance.payable()).isZero();
    }

    private <K, V> Optional<K> pick(Map<K, V> all, BiPredicate<K, V> suits) {
        List<K> suitable = all.keySet().stream()
                .filter(key -> suits.test(key, all.get(key)))
                .toList();
        return suitable.isEmpty() ? Optional.empty() : Optional.of(pick(suitable));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
