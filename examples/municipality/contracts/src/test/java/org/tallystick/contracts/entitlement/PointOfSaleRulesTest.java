package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contracts.entitlement.HolderRecords.Withdraw;
import org.tallystick.contracts.entitlement.PaymentRecords.AlreadyBooked;
import org.tallystick.contracts.entitlement.PaymentRecords.AtTill;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Booked;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.DailyLimit;
import org.tallystick.contracts.entitlement.PaymentRecords.LimitReached;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.OncePerDay;
import org.tallystick.contracts.entitlement.PaymentRecords.OneAtATime;
import org.tallystick.contracts.entitlement.PaymentRecords.OtherAmount;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.PaymentRecords.PinNeeded;
import org.tallystick.contracts.entitlement.PaymentRecords.ScanOf;
import org.tallystick.contracts.entitlement.PaymentRecords.TooLate;
import org.tallystick.contracts.entitlement.PaymentRecords.TooSoon;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongBooking;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongPass;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NoRight;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.FixedPrice;
import org.tallystick.contracts.entitlement.SchemeRecords.ImpossibleTerms;
import org.tallystick.contracts.entitlement.SchemeRecords.Limits;
import org.tallystick.contracts.entitlement.SchemeRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.SchemeRecords.OutsideTerm;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.ProductOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetLimits;
import org.tallystick.contracts.entitlement.SchemeRecords.SetPrice;
import org.tallystick.contracts.entitlement.SchemeRecords.TermsFixed;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

class PointOfSaleRulesTest extends EntitlementFixture {
    private Pay late(Signed<Pass> pass, Duration ago) {
        return new Pay(
                pass,
                Optional.empty(),
                Product.ANY,
                cents(100),
                Optional.of(harness.now().minus(ago)));
    }

    @Test
    void noShopTakesMoneyWithoutTheBeneficiarysConsent() throws Exception {
        AccountId other = admitted("other shop");
        assertReverts(new NoRight(), () -> pay(shop, shop, Mode.EXACT, Product.ANY, 100));
        Signed<Pass> pass = pass(phone, Mode.EXACT, cents(8_000));
        assertReverts(
                new StatementRejected(StatementRejected.Cause.OTHER_SUBMITTER),
                () -> harness.call(other, Pay.of(pass)));
        assertReverts(new OtherAmount(cents(8_000)), () -> harness.call(shop, sale(pass, 5_000)));
        assertReverts(new OtherAmount(cents(8_000)), () -> harness.call(shop, sale(pass, 8_001)));
        assertThat(harness.call(shop, Pay.of(pass))).isEqualTo(Booking.PAID);
        assertThat(harness.events())
                .containsExactly(new Booked(Pay.of(pass).id(), shop, cents(8_000), Basis.PHONE, Booking.PAID));
    }

    @Test
    void anExactPassNamesItsShopAndProductAndIsShortLived() {
        Optional<AccountId> here = Optional.of(shop);
        for (Pass wrong : List.of(
                new Pass(Mode.EXACT, Optional.empty(), Product.ANY, cents(100), 101, soon()),
                new Pass(Mode.EXACT, here, BICYCLE, cents(100), 102, soon()),
                new Pass(
                        Mode.EXACT,
                        here,
                        Product.ANY,
                        cents(100),
                        103,
                        harness.now().plus(Duration.ofMinutes(16))),
                new Pass(
                        Mode.UP_TO,
                        here,
                        Product.ANY,
                        cents(100),
                        104,
                        harness.now().plus(Duration.ofDays(8))))) {
            assertReverts(new WrongPass(), () -> harness.call(shop, sale(harness.sign(phone, wrong), 100)));
        }
        assertReverts(
                new WrongPass(), () -> harness.call(shop, late(pass(phone, Mode.EXACT, cents(100)), Duration.ZERO)));
    }

    @Test
    void aSaleThatIsSentAgainPaysOnce() throws Exception {
        Signed<Pass> pass = pass(phone, Mode.UP_TO, cents(600));
        assertReverts(new OtherAmount(cents(600)), () -> harness.call(shop, sale(pass, 601)));
        Instant first = harness.now();
        harness.call(shop, sale(pass, 500));
        assertReverts(new AlreadyBooked(Booking.PAID, first), () -> harness.call(shop, sale(pass, 500)));
        assertReverts(
                new StatementRejected(StatementRejected.Cause.ALREADY_USED), () -> harness.call(shop, sale(pass, 100)));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 500, 0));
        assertThat(payment(Pay.of(pass).id()).sale().basis()).isEqualTo(Basis.PHONE_OFFLINE);
    }

    @Test
    void aSecondPaymentImmediatelyIsRejectedAndOneSoonAfterWaitsForTheTown() throws Exception {
        pay(100);
        assertReverts(new TooSoon(), () -> harness.call(shop, Pay.of(pass(phone, Mode.EXACT, cents(100)))));
        harness.advance(Duration.ofSeconds(8));
        Pay held = Pay.of(pass(phone, Mode.EXACT, cents(100)));
        assertThat(harness.call(shop, held)).isEqualTo(Booking.HELD);
        assertNeedsRole(Entitlement.ISSUER, () -> harness.call(shop, new Confirm(held.id())));
        assertReverts(new WrongBooking(Booking.HELD), () -> instruct(phone, new Withdraw(held.id())));
        assertThat(confirm(clerk, held.id())).isEqualTo(Booking.PAID);
        assertReverts(new WrongBooking(Booking.PAID), () -> harness.call(clerk, new Cancel(held.id())));
        harness.advance(Duration.ofSeconds(15));
        assertThat(harness.call(shop, Pay.of(pass(phone, Mode.EXACT, cents(100)))))
                .isEqualTo(Booking.PAID);
    }

    @Test
    @Tag("slow")
    void aPaperListIsEnteredWithinItsDaysAlsoAfterTheEnd() throws Exception {
        AccountId coupon = coupon("coupon", 100);
        harness.advance(Duration.ofDays(302));
        Signed<Pass> pass = pass(coupon, Mode.UP_TO, cents(100));
        assertReverts(
                new OutsideTerm(terms.from(), terms.until()), () -> harness.call(shop, late(pass, Duration.ofDays(1))));
        assertReverts(new TooLate(7), () -> harness.call(shop, late(pass, Duration.ofHours(-1))));
        assertReverts(new TooLate(7), () -> harness.call(shop, late(pass, Duration.ofDays(7))));
        harness.upgrade(new Entitlement(new Entitlement.Settings(2, 31)));
        assertThat(harness.call(shop, late(pass, Duration.ofDays(21)))).isEqualTo(Booking.PAID);
    }

    @Test
    void aShopThatHasSeenACardNeedsThePinKeyForEachPass() throws Exception {
        AccountId card = pinCard(5_000, 5_000);
        Signed<Pass> pass = pass(card, Mode.EXACT, cents(100));
        Signed<PinCheck> check = harness.sign(pinKey, new PinCheck(card, pass.statement(), 1));
        for (Pay wrong : List.of(
                Pay.of(pass),
                withPin(pass, harness.sign(clerk, check.statement())),
                withPin(pass, harness.sign(pinKey, new PinCheck(phone, pass.statement(), 2))),
                withPin(pass(card, Mode.EXACT, cents(5_000)), check))) {
            assertReverts(new PinNeeded(), () -> harness.call(shop, wrong));
        }
        harness.call(shop, withPin(pass, check));
        assertThat(payment(Pay.of(pass).id()).sale().basis()).isEqualTo(Basis.CARD_AND_PIN);
    }

    @Test
    void aPinCardHasALimitInAllAndForADay() throws Exception {
        AccountId card = pinCard(1_000, 600);
        harness.call(shop, new Refund(payWithPin(card, 500), cents(100)));
        assertReverts(new DailyLimit(), () -> payWithPin(card, 101));
        payWithPin(card, 100);
        harness.advance(Duration.ofDays(1));
        assertReverts(new NotEnoughLeft(), () -> payWithPin(card, 501));
        payWithPin(card, 500);
    }

    @Test
    void aShopLearnsNothingOfWhatACustomerWasGrantedOrHasLeft() throws Exception {
        AccountId poorer = beneficiary("poorer", SCHEME, cents(15_000));
        for (AccountId card : List.of(phone, poorer)) {
            assertThat(harness.query(new ScanOf(card, shop, harness.now())))
                    .isEqualTo(new AtTill(SCHEME, Medium.PHONE, Optional.empty()));
            assertReverts(new NotEnoughLeft(), () -> pay(card, shop, Mode.EXACT, Product.ANY, 30_001));
            assertReverts(
                    new OtherAmount(cents(2)),
                    () -> harness.call(shop, sale(pass(card, Mode.UP_TO, cents(2)), 20_000)));
        }
        assertReverts(new NotAdmitted(), () -> harness.query(new ScanOf(phone, thirdParty, harness.now())));
        assertThat(harness.query(new ScanOf(coupon("coupon", 500), shop, harness.now()))
                        .value())
                .contains(cents(500));
    }

    @Test
    void aShopsSalesAreNumberedWithoutGapsOverAllSchemes() throws Exception {
        Scheme pool = new Scheme("delft/pool");
        start(pool, termsWith(Rules.uses(450)));
        Pay swim = Pay.of(pass(beneficiary("swimmer", pool, Quantity.uses(3)), Mode.EXACT, Quantity.uses(1)));
        assertThat(payment(pay(100)).sale().serial()).isEqualTo(1);
        assertReverts(new NotEnoughLeft(), () -> pay(30_000));
        pay(phone, admitted("other shop"), Mode.EXACT, Product.ANY, 100);
        harness.call(shop, swim);
        assertThat(payment(swim.id()).sale().serial()).isEqualTo(2);
        assertThat(harness.query(new BalanceOf(new Payee(pool, shop)))).isEqualTo(balance(450, 0, 0, 0));
    }

    @Test
    void oneScanTakesOneUse() throws Exception {
        Scheme pool = new Scheme("delft/pool");
        start(pool, termsWith(Rules.uses(450)));
        Pay group = Pay.of(pass(beneficiary("swimmer", pool, Quantity.uses(9)), Mode.EXACT, Quantity.uses(5)));

        assertReverts(new OneAtATime(Quantity.uses(1)), () -> harness.call(shop, group));
    }

    @Test
    void aFixedPriceProductIsSoldByOneShopAtItsPriceOnceADayWithinItsLimit() throws Exception {
        Product swim = new Product("swim");
        SetPrice price = new SetPrice(SCHEME, swim, new FixedPrice(shop, Amount.of(450)));
        assertReverts(new ImpossibleTerms(), () -> order(price));
        order(new SetLimits(SCHEME, swim, new Limits(Amount.of(9_000), Amount.of(900))));
        order(price);
        order(new Admit(SCHEME, shop, List.of(BICYCLE)));

        assertReverts(new TermsFixed(), () -> order(price));
        assertReverts(new NotAdmitted(), () -> pay(phone, admitted("other shop"), Mode.EXACT, swim, 450));
        assertReverts(new OneAtATime(cents(450)), () -> pay(phone, shop, Mode.EXACT, swim, 900));
        PaymentId mistake = pay(phone, shop, Mode.EXACT, swim, 450);
        assertReverts(new OncePerDay(), () -> pay(phone, shop, Mode.EXACT, swim, 450));
        harness.call(shop, new Refund(mistake, cents(450)));
        pay(phone, shop, Mode.EXACT, swim, 450);
        harness.advance(Duration.ofDays(1));
        pay(phone, shop, Mode.EXACT, swim, 450);
        harness.advance(Duration.ofDays(1));
        assertReverts(new LimitReached(), () -> pay(phone, shop, Mode.EXACT, swim, 450));
        assertThat(harness.query(new ProductOf(SCHEME, swim)).orElseThrow().sold())
                .isEqualTo(Amount.of(900));
    }

    @Test
    void aPaymentWritesSixRowsAndItsUsedNumber() throws Exception {
        pay(100);
        Map<Bytes, Bytes> before = harness.state();
        pay(100);
        assertThat(harness.state().entrySet())
                .filteredOn(row -> !row.getValue().equals(before.get(row.getKey())))
                .hasSize(7);
    }
}
