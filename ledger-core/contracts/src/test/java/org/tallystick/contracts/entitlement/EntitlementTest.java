package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.AmountTooLarge;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admit;
import org.tallystick.contracts.entitlement.EntitlementRecords.AlreadyBooked;
import org.tallystick.contracts.entitlement.EntitlementRecords.AlreadyIssued;
import org.tallystick.contracts.entitlement.EntitlementRecords.Blocked;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booking;
import org.tallystick.contracts.entitlement.EntitlementRecords.Budget;
import org.tallystick.contracts.entitlement.EntitlementRecords.Cancel;
import org.tallystick.contracts.entitlement.EntitlementRecords.Confirm;
import org.tallystick.contracts.entitlement.EntitlementRecords.Consent;
import org.tallystick.contracts.entitlement.EntitlementRecords.Correct;
import org.tallystick.contracts.entitlement.EntitlementRecords.Due;
import org.tallystick.contracts.entitlement.EntitlementRecords.Issue;
import org.tallystick.contracts.entitlement.EntitlementRecords.Join;
import org.tallystick.contracts.entitlement.EntitlementRecords.LimitReached;
import org.tallystick.contracts.entitlement.EntitlementRecords.Limits;
import org.tallystick.contracts.entitlement.EntitlementRecords.NoRight;
import org.tallystick.contracts.entitlement.EntitlementRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.EntitlementRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.EntitlementRecords.NothingDue;
import org.tallystick.contracts.entitlement.EntitlementRecords.OutsideTerm;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pay;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payment;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.PlanOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Product;
import org.tallystick.contracts.entitlement.EntitlementRecords.Purchase;
import org.tallystick.contracts.entitlement.EntitlementRecords.Refund;
import org.tallystick.contracts.entitlement.EntitlementRecords.Reimburse;
import org.tallystick.contracts.entitlement.EntitlementRecords.RightOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetCard;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetLimits;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetScheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.SoldOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.Spendable;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.contracts.entitlement.EntitlementRecords.Terms;
import org.tallystick.contracts.entitlement.EntitlementRecords.TooSmall;
import org.tallystick.contracts.entitlement.EntitlementRecords.TooSoon;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongBooking;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongState;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractBench;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

class EntitlementTest {
    private static final Scheme SCHEME = new Scheme("delft/kindpakket/2026");
    private static final Product ANYTHING = new Product("");
    private static final Product BICYCLE = new Product("bicycle");

    private final ContractBench bench = new ContractBench(new Entitlement(), new AccessContract());
    private final AccountId town = bench.account("town");
    private final AccountId phone = bench.account("phone");
    private final AccountId card = bench.account("card");
    private final AccountId shop = bench.account("shop");
    private final Owner child = owner("child");
    private final Terms terms = new Terms(
            bench.now(),
            bench.now().plus(Duration.ofDays(300)),
            Amount.of(100_000),
            Amount.of(30_000),
            Amount.of(2),
            1);
    private long number;

    private static Owner owner(String person) {
        return new Owner(SCHEME, Sha256.hash(Bytes.utf8(person)));
    }

    private void role(String role, String scope, long cents) throws ContractRevert {
        AccessContract.Terms upTo = new AccessContract.Terms(Optional.empty(), Amount.of(cents));
        bench.call(GovernanceContract.ACCOUNT, new Grant(new Holder(role, town, scope), upTo));
    }

    @BeforeEach
    void begin() throws Exception {
        role(Entitlement.ISSUER, "delft", 50_000);
        role(Entitlement.PAYER, "delft/kindpakket", 25_000);
        set(State.WAITING);
        bench.call(shop, new Join(SCHEME, true, List.of()));
        bench.call(town, new Admit(SCHEME, shop, true, List.of()));
        bench.call(town, new Issue(child, phone, Amount.of(30_000)));
        set(State.ACTIVE);
    }

    private void set(State state) throws ContractRevert {
        bench.call(town, new SetScheme(SCHEME, terms, state));
    }

    private Purchase purchase(Product product, long cents, boolean later) {
        return new Purchase(SCHEME, shop, product, Amount.of(cents), later);
    }

    private PaymentId pay(AccountId with, Purchase purchase) throws ContractRevert {
        bench.advance(Duration.ofMinutes(1));
        payAtOnce(with, purchase);
        return new PaymentId(with, number);
    }

    private Booking payAtOnce(AccountId with, Purchase purchase) throws ContractRevert {
        Consent consent = new Consent(purchase, ++number, bench.now().plus(Duration.ofDays(1)));
        return bench.call(purchase.shop(), new Pay(bench.sign(with, consent)));
    }

    private Budget budget() throws ContractRevert {
        return bench.query(new RightOf(child)).orElseThrow().budget();
    }

    private static Budget budget(long granted, long reserved, long paid, long refunded) {
        return new Budget(Amount.of(granted), Amount.of(reserved), Amount.of(paid), Amount.of(refunded));
    }

    private static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    private static void assertNeedsRole(String role, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(((MissingRole) revert.reason().orElseThrow()).role())
                        .isEqualTo(role));
    }

    @Test
    void aChildSpendsItsBudgetAndTheShopIsPaidOut() throws Exception {
        pay(phone, purchase(ANYTHING, 20_000, false));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 20_000, 0));
        assertReverts(new NotEnoughLeft(Amount.of(10_000)), () -> pay(phone, purchase(ANYTHING, 10_001, false)));
        assertThat(bench.call(town, new PayOut(SCHEME, shop))).isEqualTo(Amount.of(20_000));
        assertReverts(new NothingDue(), () -> bench.call(town, new PayOut(SCHEME, shop)));
        assertNeedsRole(Entitlement.PAYER, () -> bench.call(shop, new PayOut(SCHEME, shop)));
    }

    @Test
    void aRefundAfterThePayoutLowersTheNextOne() throws Exception {
        PaymentId first = pay(phone, purchase(ANYTHING, 20_000, false));
        bench.call(town, new PayOut(SCHEME, shop));
        bench.call(shop, new Refund(first, Amount.of(15_000)));
        assertReverts(new NotEnoughLeft(Amount.of(5_000)), () -> bench.call(town, new Refund(first, Amount.of(5_001))));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 20_000, 15_000));
        assertReverts(new NothingDue(), () -> bench.call(town, new PayOut(SCHEME, shop)));
        pay(phone, purchase(ANYTHING, 25_000, false));
        assertThat(bench.call(town, new PayOut(SCHEME, shop))).isEqualTo(Amount.of(10_000));
    }

    @Test
    void aSecondPaymentAtOnceIsRefusedAndOneSoonAfterWaitsForTheIssuer() throws Exception {
        pay(phone, purchase(ANYTHING, 100, false));
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> payAtOnce(phone, purchase(ANYTHING, 100, false)))
                .satisfies(revert -> assertThat(revert.reason().orElseThrow()).isInstanceOf(TooSoon.class));
        bench.advance(Duration.ofSeconds(8));
        assertThat(payAtOnce(phone, purchase(ANYTHING, 100, false))).isEqualTo(Booking.HELD);
        PaymentId held = new PaymentId(phone, number);
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(shop, new Confirm(held)));
        assertThat(bench.call(town, new Confirm(held))).isEqualTo(Booking.PAID);
        assertReverts(new WrongBooking(Optional.of(Booking.PAID)), () -> bench.call(town, new Cancel(held)));
        bench.advance(Duration.ofSeconds(20));
        assertThat(payAtOnce(phone, purchase(ANYTHING, 100, false))).isEqualTo(Booking.PAID);
    }

    @Test
    void aRequestThatIsSentAgainPaysOnce() throws Exception {
        Consent consent =
                new Consent(purchase(ANYTHING, 500, false), 7, bench.now().plus(Duration.ofDays(1)));
        Pay request = new Pay(bench.sign(phone, consent));
        Instant first = bench.now();
        assertThat(bench.call(shop, request)).isEqualTo(Booking.PAID);
        assertReverts(new AlreadyBooked(Booking.PAID, first), () -> bench.call(shop, request));
        assertThat(budget().paid()).isEqualTo(Amount.of(500));
        Consent other = new Consent(purchase(ANYTHING, 600, false), 7, consent.validUntil());
        assertReverts(
                new StatementRejected(StatementRejected.Cause.ALREADY_USED),
                () -> bench.call(shop, new Pay(bench.sign(phone, other))));
        assertThat(bench.query(new PaymentOf(new PaymentId(phone, 7)))).isPresent();
    }

    @Test
    void noShopTakesMoneyWithoutTheHoldersConsent() throws Exception {
        AccountId other = bench.account("other shop");
        assertReverts(new NoRight(), () -> pay(shop, purchase(ANYTHING, 100, false)));
        assertReverts(
                new NotAdmitted(Admission.LEFT),
                () -> pay(phone, new Purchase(SCHEME, other, ANYTHING, Amount.of(100), false)));
        Consent consent =
                new Consent(purchase(ANYTHING, 500, false), 7, bench.now().plus(Duration.ofDays(1)));
        assertReverts(
                new StatementRejected(StatementRejected.Cause.OTHER_SUBMITTER),
                () -> bench.call(other, new Pay(bench.sign(phone, consent))));
        bench.call(other, new Join(SCHEME, true, List.of()));
        assertReverts(
                new NotAdmitted(Admission.REQUESTED),
                () -> pay(phone, new Purchase(SCHEME, other, ANYTHING, Amount.of(100), false)));
    }

    @Test
    void aPrintedCardHasALimitAndALostPhoneIsReplaced() throws Exception {
        bench.call(phone, new SetCard(child, card, Amount.of(1_000)));
        bench.call(shop, new Cancel(pay(card, purchase(ANYTHING, 900, true))));
        pay(card, purchase(ANYTHING, 600, false));
        assertReverts(new NotEnoughLeft(Amount.of(400)), () -> pay(card, purchase(ANYTHING, 401, false)));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(card, new SetCard(child, card, Amount.of(500))));
        bench.call(town, new SetCard(child, phone, Amount.ZERO));
        assertReverts(new NotEnoughLeft(Amount.ZERO), () -> pay(phone, purchase(ANYTHING, 2, false)));
        AccountId next = bench.account("next phone");
        bench.call(town, new SetCard(child, next, Amount.UNLIMITED));
        pay(next, purchase(ANYTHING, 29_400, false));
        assertThat(budget().left()).isEqualTo(Amount.ZERO);
    }

    @Test
    void nothingIsIssuedTwiceOrBeyondTheTerms() throws Exception {
        assertReverts(
                new AlreadyIssued(child.person()),
                () -> bench.call(town, new Issue(child, bench.account("second"), Amount.of(30_000))));
        assertReverts(
                new LimitReached(terms.each()), () -> bench.call(town, new Issue(owner("b"), card, Amount.of(30_001))));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(town, new Issue(owner("b"), card, Amount.of(50_001))));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(shop, new Issue(owner("b"), shop, Amount.of(1))));
        bench.call(town, new Issue(owner("b"), bench.account("b"), Amount.of(30_000)));
        bench.call(town, new Issue(owner("c"), bench.account("c"), Amount.of(30_000)));
        assertReverts(
                new SoldOut(Amount.of(10_000)), () -> bench.call(town, new Issue(owner("d"), card, Amount.of(10_001))));
        set(State.CLOSED);
        assertReverts(new WrongState(State.CLOSED), () -> bench.call(town, new Issue(owner("d"), card, Amount.of(1))));
        assertReverts(new WrongState(State.CLOSED), () -> set(State.ACTIVE));
    }

    @Test
    void aGrantIsCorrectedButNeverBelowWhatIsSpent() throws Exception {
        pay(phone, purchase(ANYTHING, 20_000, false));
        bench.call(town, new Correct(child, Amount.of(25_000), true, "moved in March"));
        assertThat(budget()).isEqualTo(budget(25_000, 0, 20_000, 0));
        assertReverts(
                new NotEnoughLeft(Amount.of(5_000)),
                () -> bench.call(town, new Correct(child, Amount.of(19_999), true, "too low")));
        bench.call(town, new Correct(child, Amount.of(25_000), false, "reported stolen"));
        assertReverts(new Blocked(), () -> pay(phone, purchase(ANYTHING, 100, false)));
    }

    @Test
    void reservationsArePaidAfterTwoWeeksUnlessTheShopHasLeft() throws Exception {
        PaymentId first = pay(phone, purchase(BICYCLE, 100, true));
        PaymentId second = pay(phone, purchase(BICYCLE, 200, true));
        PaymentId third = pay(phone, purchase(BICYCLE, 400, true));
        assertThat(budget()).isEqualTo(budget(30_000, 700, 0, 0));
        assertThat(bench.call(phone, new Cancel(first))).isEqualTo(Booking.CANCELLED);
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(card, new Confirm(second)));
        bench.advance(Duration.ofDays(14));
        assertThat(bench.call(card, new Confirm(second))).isEqualTo(Booking.PAID);
        bench.call(shop, new Join(SCHEME, false, List.of()));
        assertThat(bench.call(card, new Confirm(third))).isEqualTo(Booking.CANCELLED);
        assertThat(budget()).isEqualTo(budget(30_000, 0, 200, 0));
        set(State.CLOSED);
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(shop, new Refund(second, Amount.of(200))));
        bench.call(town, new Refund(second, Amount.of(200)));
    }

    @Test
    void productsHaveLimitsInAllAndPerPerson() throws Exception {
        bench.call(town, new Issue(owner("b"), card, Amount.of(30_000)));
        bench.call(town, new SetLimits(SCHEME, BICYCLE, new Limits(Amount.of(500), Amount.of(300))));
        PaymentId first = pay(phone, purchase(BICYCLE, 300, false));
        assertReverts(new LimitReached(Amount.ZERO), () -> pay(phone, purchase(BICYCLE, 100, false)));
        pay(card, purchase(BICYCLE, 150, false));
        assertReverts(new SoldOut(Amount.of(50)), () -> pay(card, purchase(BICYCLE, 51, false)));
        bench.call(shop, new Refund(first, Amount.of(300)));
        pay(phone, purchase(BICYCLE, 300, false));
        bench.call(town, new Admit(SCHEME, shop, true, List.of(BICYCLE)));
        assertReverts(new NotAdmitted(Admission.ADMITTED), () -> pay(phone, purchase(ANYTHING, 5, false)));
    }

    @Test
    void nothingIsPaidOutsideTheTermOrWhileTheSchemeIsPaused() throws Exception {
        assertReverts(new TooSmall(Amount.of(2)), () -> pay(phone, purchase(ANYTHING, 1, false)));
        set(State.PAUSED);
        assertReverts(new WrongState(State.PAUSED), () -> pay(phone, purchase(ANYTHING, 5, false)));
        set(State.ACTIVE);
        bench.advance(Duration.ofDays(300));
        assertReverts(new OutsideTerm(terms.from(), terms.until()), () -> pay(phone, purchase(ANYTHING, 5, false)));
    }

    /** Everybody does whatever they like; the books agree with all payments after every call. */
    @Test
    @LongRun
    void theBooksAgreeWhateverHappens() throws Exception {
        SplittableRandom chance = new SplittableRandom(5);
        List<Owner> people = new ArrayList<>(List.of(child));
        for (int i = 1; i < 4; i++) {
            people.add(owner("person " + i));
            bench.call(town, new Issue(people.get(i), bench.account("phone " + i), Amount.of(20_000)));
        }
        List<AccountId> everybody = List.of(
                town, shop, phone, bench.account("phone 1"), bench.account("phone 2"), bench.account("phone 3"));
        List<PaymentId> known = new ArrayList<>();
        int succeeded = 0;
        int calls = RunLength.of(250, 3_000);
        for (int i = 0; i < calls; i++) {
            AccountId sender = everybody.get(chance.nextInt(3)); // who may do most
            PaymentId some = known.isEmpty() ? new PaymentId(phone, 0) : known.get(chance.nextInt(known.size()));
            Amount amount = Amount.of(chance.nextInt(1, 4_000));
            Owner person = people.get(chance.nextInt(people.size()));
            bench.advance(Duration.ofSeconds(chance.nextInt(30)));
            try {
                if (chance.nextInt(3) == 0) {
                    AccountId payer = everybody.get(chance.nextInt(2, everybody.size()));
                    payAtOnce(payer, purchase(BICYCLE, amount.units(), chance.nextBoolean()));
                    known.add(new PaymentId(payer, number));
                } else {
                    bench.call(sender, anything(chance.nextInt(6), some, amount, person));
                }
                succeeded++;
            } catch (ContractRevert expected) {
                assertThat(expected.reason()).isPresent();
            }
            assertBooksAgree(people, known);
        }
        assertThat(succeeded).isBetween(calls / 10, calls * 5 / 6);
    }

    private Call<?> anything(int which, PaymentId payment, Amount amount, Owner person) {
        return switch (which) {
            case 0 -> new Confirm(payment);
            case 1 -> new Cancel(payment);
            case 2, 3 -> new Refund(payment, amount);
            case 4 -> new Correct(person, Amount.of(20_000 + amount.units()), true, "");
            default -> new PayOut(SCHEME, shop);
        };
    }

    private void assertBooksAgree(List<Owner> people, List<PaymentId> known) throws ContractRevert {
        Map<Hash, long[]> sums = new HashMap<>();
        for (PaymentId id : known) {
            Payment payment = bench.query(new PaymentOf(id)).orElseThrow();
            long[] sum = sums.computeIfAbsent(payment.person(), key -> new long[3]);
            long units = payment.purchase().amount().units();
            switch (payment.booking()) {
                case RESERVED, HELD, CLAIMED -> sum[0] += units;
                case PAID -> sum[1] += units;
                case CANCELLED -> {}
            }
            sum[2] += payment.refunded().units();
        }
        long left = 0;
        for (Owner person : people) {
            Budget budget = bench.query(new RightOf(person)).orElseThrow().budget();
            long[] sum = sums.getOrDefault(person.person(), new long[3]);
            assertThat(budget).isEqualTo(budget(budget.granted().units(), sum[0], sum[1], sum[2]));
            left += budget.left().units();
        }
        assertThat(bench.query(new PlanOf(SCHEME)).orElseThrow().budget().left())
                .isEqualTo(Amount.of(left));
    }

    @Test
    void aCardWithALimitMakesNoFurtherCards() throws Exception {
        bench.call(phone, new SetCard(child, card, Amount.of(1_000)));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(card, new SetCard(child, shop, Amount.of(1_000))));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(card, new SetCard(child, phone, Amount.ZERO)));
    }

    @Test
    void aBillIsReimbursedOnceAndOnlyWhenTheIssuerApproves() throws Exception {
        Reimburse bill = new Reimburse(SCHEME, 1, BICYCLE, Amount.of(700));
        PaymentId id = new PaymentId(phone, 1);
        bench.call(phone, bill);
        bench.advance(Duration.ofDays(20));
        assertReverts(new WrongBooking(Optional.of(Booking.CLAIMED)), () -> bench.call(phone, bill));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(phone, new Confirm(id)));
        bench.call(town, new Confirm(id));
        assertThat(bench.call(town, new PayOut(SCHEME, phone))).isEqualTo(Amount.of(700));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(phone, new Refund(id, Amount.of(700))));
    }

    @Test
    void termsStandStillDuringAStopAndWhatHasLapsedIsNotCounted() throws Exception {
        PaymentId reserved = pay(phone, purchase(BICYCLE, 100, true));
        AccessContract.Halt halt =
                new AccessContract.Halt("", "fraud", bench.now().plus(Duration.ofDays(10)));
        bench.call(
                GovernanceContract.ACCOUNT, new AccessContract.Stop(new AccessContract.Veto("entitlement", ""), halt));
        bench.advance(Duration.ofDays(23));
        assertThat(bench.query(new Due(bench.now()))).isEmpty();
        bench.advance(Duration.ofDays(1));
        assertThat(bench.query(new Due(bench.now()))).containsExactly(new Confirm(reserved));
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(phone, new Cancel(reserved)));
        assertThat(bench.runDue()).isOne();
        assertThat(bench.query(new Due(bench.now()))).isEmpty();

        bench.advance(Duration.ofDays(285));
        pay(phone, purchase(ANYTHING, 900, false));
        assertThat(bench.query(new Spendable(SCHEME, bench.now()))).isEqualTo(Amount.of(29_000));
        bench.advance(Duration.ofDays(1));
        assertThat(bench.query(new Spendable(SCHEME, bench.now()))).isEqualTo(Amount.ZERO);
    }

    @Test
    void aGrantCannotWrapRound() throws Exception {
        Scheme huge = new Scheme("huge");
        Amount all = Amount.UNLIMITED;
        role(Entitlement.ISSUER, "huge", all.units());
        bench.call(
                town,
                new SetScheme(huge, new Terms(terms.from(), terms.until(), all, all, Amount.ZERO, 1), State.ACTIVE));
        bench.call(town, new Issue(new Owner(huge, Hash.ZERO), phone, all));
        assertReverts(
                new AmountTooLarge(all, all),
                () -> bench.call(town, new Issue(new Owner(huge, child.person()), card, all)));
    }

    @Test
    void anIssuerStaysWithinItsAmount() throws Exception {
        Scheme next = new Scheme("delft/next");
        bench.call(town, new SetScheme(next, terms, State.WAITING));
        bench.call(town, new Issue(new Owner(next, Hash.ZERO), phone, Amount.of(30_000)));
        Terms dearer = new Terms(terms.from(), terms.until(), terms.total(), terms.each(), terms.smallest(), 1_000);
        assertReverts(new WrongState(State.WAITING), () -> bench.call(town, new SetScheme(next, dearer, State.ACTIVE)));
        role(Entitlement.ISSUER, "delft", 100);
        assertNeedsRole(Entitlement.ISSUER, () -> bench.call(town, new SetCard(child, town, Amount.of(100))));
    }
}
