package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.ReportLost;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.PauseScheme;
import org.tallystick.examples.municipality.till.CheckoutOperations.AskHolder;
import org.tallystick.examples.municipality.till.CheckoutOperations.EndCheckout;
import org.tallystick.examples.municipality.till.CheckoutOperations.OpenCheckout;
import org.tallystick.examples.municipality.till.CheckoutOperations.PhoneView;
import org.tallystick.examples.municipality.till.CheckoutOperations.ScanCards;
import org.tallystick.examples.municipality.till.CheckoutOperations.ScanPhone;
import org.tallystick.examples.municipality.till.CheckoutOperations.Stage;
import org.tallystick.examples.municipality.till.CheckoutOperations.VoidPass;
import org.tallystick.examples.municipality.till.CheckoutOperations.WatchCheckout;
import org.tallystick.examples.municipality.till.CheckoutOperations.WorkingCards;
import org.tallystick.examples.municipality.till.SalesOperations.DayTotals;
import org.tallystick.examples.municipality.till.SalesOperations.HeldPayments;
import org.tallystick.examples.municipality.till.SalesOperations.ListMovements;
import org.tallystick.examples.municipality.till.SalesOperations.ListSales;
import org.tallystick.examples.municipality.till.SalesOperations.Movement;
import org.tallystick.examples.municipality.till.SalesOperations.MovementKind;
import org.tallystick.examples.municipality.till.SalesOperations.ReviewPayment;
import org.tallystick.examples.municipality.till.SalesOperations.SaleLine;
import org.tallystick.examples.municipality.till.SalesOperations.ShowSale;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;

@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PayingIT {
    private final DemoTown town = SharedTown.get();

    private Scheme budget;
    private Scheme paced;
    private Till shop;
    private Till other;

    private record Customer(AccountId right, PayingPhone phone) {}

    /** The second scheme has the usual pauses between payments, and only the first shop. */
    @BeforeAll
    void openShops() {
        budget = SchemeDesk.create(town, SchemeDesk.budget("Kassa"));
        LocalDate today = town.today();
        paced = town.carryOut(new CreateScheme(
                        SchemeDesk.uses("Tempo"), today, today.plusYears(1), 1_000_000, 450, false, true))
                .scheme();
        shop = till(Trade.BICYCLES, budget, paced);
        other = till(Trade.TOYS, budget);
    }

    private Till till(Trade trade, Scheme... schemes) {
        return new Till(town, Shopkeepers.admitted(town, trade, schemes), trade);
    }

    private Customer customer(Scheme scheme) {
        Resident resident = Residents.household(town, scheme);
        return new Customer(resident.right(scheme), new PayingPhone(town, Residents.activate(town, resident, scheme)));
    }

    private long left(Customer customer) {
        return town.query(new RightOf(customer.right()))
                .orElseThrow()
                .budget()
                .left()
                .units();
    }

    private static void rejected(String reason, ThrowingCallable attempt) {
        assertThatThrownBy(attempt)
                .isInstanceOf(OperationRejectedException.class)
                .hasMessage(reason);
    }

    private static Quantity cents(long cents) {
        return Quantity.cents(cents);
    }

    @Test
    void aShopGetsNoMoreThanTheBeneficiarySignedAndOnlyOnce() {
        Customer customer = customer(budget);
        Signed<Pass> pass = shop.consent(customer.phone(), budget, cents(500));
        Product bicycles = Trade.BICYCLES.product();
        Signed<Pass> forged =
                new Entitlement().codec().sign(pass.ledger(), pass.statement(), pass.signer(), town.key("forger"));

        for (long amount : List.of(499, 501, 30_001)) {
            rejected(
                    "OtherAmount",
                    () -> shop.book(new Pay(pass, Optional.empty(), bicycles, cents(amount), Optional.empty())));
        }
        rejected("StatementRejected", () -> shop.book(shop.sale(forged)));
        rejected("StatementRejected", () -> other.book(other.sale(pass)));
        rejected("NotAdmitted", () -> shop.book(other.sale(pass))); // what the money is for
        assertThat(shop.book(shop.sale(pass)).booking()).isEqualTo(Booking.PAID);
        rejected("AlreadyBooked", () -> shop.book(shop.sale(pass)));

        assertThat(left(customer)).isEqualTo(29_500);
        rejected(
                "NotFound",
                () -> other.client().call(new ShowSale(shop.sale(pass).id())));
    }

    @Test
    void aParentWhoRejectsAndLeavesLeavesTheShopNothing() {
        Customer customer = customer(budget);
        PayingPhone phone = customer.phone();
        PhoneView shown = phone.show();
        assertThat(shop.client().call(new ScanPhone(shown.digits())))
                .singleElement()
                .satisfies(card -> {
                    assertThat(card.title()).isEqualTo("Kassa");
                    assertThat(card.value()).isEmpty();
                });

        shop.client().call(new AskHolder(shown.code(), budget, cents(8_000)));
        assertThat(phone.awaitPaymentRequest(shown).shopName()).isEqualTo(nameOf(shop));
        rejected("NotShowing", () -> other.client().call(new AskHolder(shown.digits(), budget, cents(5))));
        assertThat(other.awaitResponse(shown.code())).isEmpty();
        phone.decline(shown);

        assertThat(shop.awaitResponse(shown.code())).isEmpty();
        rejected("NotShowing", () -> shop.client().call(new AskHolder(shown.code(), budget, cents(5_000))));
        rejected("NotShowing", () -> shop.client().call(new AskHolder(shown.digits(), budget, cents(5_000))));
        assertThat(left(customer)).isEqualTo(30_000);

        PhoneView again = phone.show(); // an amount above the balance looks like any other to the shop
        shop.client().call(new AskHolder(again.code(), budget, cents(99_000)));
        phone.agree(again, phone.awaitPaymentRequest(again), cents(12_000));
        shop.book(shop.sale(shop.awaitResponse(again.code()).orElseThrow()));
        assertThat(phone.client()
                        .call(new WatchCheckout(again.code(), Stage.AGREED))
                        .booking())
                .contains(Booking.PAID);
        assertThat(left(customer)).isEqualTo(18_000);
    }

    private String nameOf(Till till) {
        return town.officer(0)
                .call(new KitOperations.AccountNames(List.of(till.client().account())))
                .get(0)
                .name();
    }

    @Test
    void aShopThatSaysItFailedCannotKeepThePassAndAnOfflineCodeIsCappedAndVoidable() {
        Customer customer = customer(budget);
        PayingPhone phone = customer.phone();
        Signed<Pass> kept = shop.consent(phone, budget, cents(8_000));
        PhoneView waiting = phone.client().call(new OpenCheckout(List.of(kept.signer())));
        shop.client().call(new EndCheckout(waiting.code(), Optional.empty()));
        assertThat(phone.client()
                        .call(new WatchCheckout(waiting.code(), Stage.AGREED))
                        .stage())
                .isEqualTo(Stage.ABANDONED);
        assertThat(phone.voidPass(kept.statement().number())).isEmpty();
        rejected("StatementRejected", () -> shop.book(shop.sale(kept)));

        Signed<Pass> offline = phone.offlineCode(cents(2_000));
        rejected("OtherAmount", () -> shop.book(shop.sale(offline, cents(2_001), town.now())));
        rejected(
                "TooLate",
                () -> shop.book(shop.sale(offline, cents(1_500), town.now().plus(Duration.ofDays(1)))));
        shop.book(shop.sale(offline, cents(1_500), town.now()));
        assertThat(phone.voidPass(offline.statement().number())).contains(Booking.PAID);

        Signed<Pass> voided = phone.offlineCode(cents(2_000));
        phone.voidPass(voided.statement().number());
        rejected("StatementRejected", () -> shop.book(shop.sale(voided, cents(100), town.now())));
        assertThat(left(customer)).isEqualTo(28_500);

        Instruction claim = new Instruction(
                new ReportLost(kept.signer()), 5, town.now().plusSeconds(60).truncatedTo(ChronoUnit.MILLIS));
        rejected("NotAllowed", () -> phone.client().call(new VoidPass(phone.sign(claim))));
        rejected("NotAllowed", () -> phone.client().call(new ScanPhone("12345678")));
        rejected("NotAllowed", () -> shop.client().call(new OpenCheckout(List.of(kept.signer()))));
    }

    @Test
    void aQuickSecondPaymentIsHeldForAnOfficer() {
        Customer customer = customer(paced);
        PayingPhone phone = customer.phone();
        rejected(
                "NotAdmitted",
                () -> other.client().call(new ScanPhone(phone.show().code())));
        Till.BookedSale first = shop.pay(phone, paced, Quantity.uses(1));

        // The ledger's clock also runs by itself, so on a slow machine a payment can miss the 15 seconds.
        List<Till.BookedSale> held = Stream.generate(() -> {
                    town.advance(Duration.ofSeconds(5));
                    return shop.pay(phone, paced, Quantity.uses(1));
                })
                .filter(receipt -> receipt.booking() == Booking.HELD)
                .limit(2)
                .toList();

        ApplicationClient officer = town.officer(0);
        assertThat(officer.call(new HeldPayments()))
                .filteredOn(payment ->
                        payment.held().sale().payment().equals(held.get(0).payment()))
                .singleElement()
                .satisfies(payment -> assertThat(payment.previous()).isPresent());
        rejected(
                "NotAllowed",
                () -> shop.client().call(new ReviewPayment(held.get(0).payment(), true)));
        long before = left(customer);
        assertThat(officer.call(new ReviewPayment(held.get(0).payment(), true))).isEqualTo(Booking.PAID);
        assertThat(officer.call(new ReviewPayment(held.get(1).payment(), false)))
                .isEqualTo(Booking.CANCELLED);
        rejected("NoLongerHeld", () -> officer.call(new ReviewPayment(first.payment(), false)));
        assertThat(left(customer)).isEqualTo(before + 450);
    }

    @Test
    void aShopHasNumberedSalesDayTotalsAndAnExportThatAddsUp() {
        Till till = till(Trade.CLOTHES, budget);
        PayingPhone phone = customer(budget).phone();
        LocalDate first = town.today();
        Till.BookedSale coat = till.pay(phone, budget, cents(7_000));
        till.pay(phone, budget, cents(1_250));
        till.refund(coat.payment(), cents(2_000));
        LocalDate last = town.today().plusDays(1);
        ApplicationClient client = till.client();

        assertThat(client.call(new ListSales(Optional.empty(), Optional.empty()))
                        .sales())
                .extracting(SaleLine::serial, SaleLine::amount, SaleLine::refunded)
                .containsExactly(tuple(2L, cents(1_250), 0L), tuple(1L, cents(7_000), 2_000L));
        assertThat(client.call(new ListSales(Optional.empty(), Optional.of(2L))).sales())
                .hasSize(1);
        assertThat(client.call(new ListSales(Optional.of(last), Optional.empty()))
                        .sales())
                .isEmpty();
        assertThat(client.call(new DayTotals(first, last)).stream()
                        .mapToLong(day -> day.paid() - day.refunded())
                        .sum())
                .isEqualTo(6_250);
        assertThat(client.call(new ListMovements(first, last, 0)).movements())
                .extracting(Movement::kind, Movement::number, Movement::cents)
                .containsExactlyInAnyOrder(
                        tuple(MovementKind.SALE, 1L, 7_000L),
                        tuple(MovementKind.SALE, 2L, 1_250L),
                        tuple(MovementKind.REFUND, 1L, -2_000L));
        assertThat(client.call(new ListMovements(last, last, 0)).opening())
                .isEqualTo(town.query(new BalanceOf(new Payee(budget, client.account())))
                        .owed()
                        .units());
        rejected("BadDays", () -> client.call(new DayTotals(last, first)));

        assertThat(client.call(new WorkingCards()))
                .singleElement()
                .satisfies(list -> assertThat(list.cards())
                        .contains(phone.client().account().hash().toHex().substring(0, 20)));
    }

    @Test
    void theTillIsToldWhyNot() {
        Scheme winter = SchemeDesk.create(town, SchemeDesk.budget("Winter"));
        Till till = till(Trade.SPORT, winter);
        Resident resident = Residents.household(town, winter);
        PayingPhone phone = new PayingPhone(town, Residents.activate(town, resident, winter));
        ThrowingCallable sale = () -> till.pay(phone, winter, cents(2));

        rejected("NotEnoughLeft", () -> till.pay(phone, winter, cents(30_001)));
        rejected("TooSmall", () -> till.pay(phone, winter, cents(1)));
        rejected(
                "NoRight",
                () -> till.client().call(new ScanCards(List.of(till.client().account()))));
        FamiliesDesk.block(town, resident.id());
        rejected("Blocked", sale);
        assertThat(till.client().call(new WorkingCards()).get(0).cards()).isEmpty();
        town.officer(0).call(new PauseScheme(winter));
        rejected("WrongState", sale);
        Shopkeepers.suspend(town, till.client().account());
        rejected("Suspended", sale);
    }

    @Test
    void theServiceCoversTheRefundsThatOneSaleLeavesWaiting() {
        Scheme own = SchemeDesk.create(town, SchemeDesk.budget("Vijf keer terug"));
        Till till = till(Trade.TOYS, own);
        Customer customer = customer(own);
        List<PaymentId> sales = Stream.generate(
                        () -> till.pay(customer.phone(), own, cents(100)).payment())
                .limit(5)
                .toList();
        new Treasury(town).closePeriod(own);
        sales.forEach(sale -> till.refund(sale, cents(100)));

        till.pay(customer.phone(), own, cents(600));

        DemoWait.await("the fifth refund", () -> left(customer) == 29_400);
    }

    @Test
    void aRefundAfterThePayoutWaitsForCoverAndTheExportMatchesThePayout() {
        Scheme own = SchemeDesk.create(town, SchemeDesk.budget("Na de uitbetaling"));
        Till till = till(Trade.CULTURE, own);
        Customer customer = customer(own);
        LocalDate first = town.today();
        PaymentId book = till.pay(customer.phone(), own, cents(3_000)).payment();
        long period = new Treasury(town).closePeriod(own);

        till.refund(book, cents(1_000));
        assertThat(till.client().call(new ShowSale(book)).uncovered()).isEqualTo(1_000);
        till.pay(customer.phone(), own, cents(1_500));
        assertThat(till.client().call(new ShowSale(book)).uncovered()).isZero();

        assertThat(till.client().call(new ListMovements(first, town.today(), 0)).movements())
                .extracting(Movement::kind, Movement::number, Movement::cents)
                .containsExactlyInAnyOrder(
                        tuple(MovementKind.SALE, 1L, 3_000L),
                        tuple(MovementKind.PAYOUT, period, -3_000L),
                        tuple(MovementKind.REFUND, 1L, -1_000L),
                        tuple(MovementKind.SALE, 2L, 1_500L));
        assertThat(town.query(new BalanceOf(new Payee(own, till.client().account())))
                        .payable()
                        .units())
                .isEqualTo(500);
    }
}
