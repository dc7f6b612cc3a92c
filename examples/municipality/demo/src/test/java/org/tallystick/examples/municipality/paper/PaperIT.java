package org.tallystick.examples.municipality.paper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.RevertedException;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.PrintedCode;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PaperDesk.PinCard;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.paper.PaperOperations.BlockPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.CheckPin;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.paper.PaperOperations.ListPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.MyPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.PaperSale;
import org.tallystick.examples.municipality.paper.PaperOperations.PaperStanding;
import org.tallystick.examples.municipality.paper.PaperOperations.PaperView;
import org.tallystick.examples.municipality.paper.PaperOperations.ReverseCoupon;
import org.tallystick.examples.municipality.paper.PaperOperations.TopUpCard;
import org.tallystick.examples.municipality.paper.PaperOperations.TracePaper;
import org.tallystick.examples.municipality.paper.Pins.PinId;
import org.tallystick.examples.municipality.paper.Pins.TriesOf;
import org.tallystick.examples.municipality.paper.Pins.WrongTries;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Timeout(300)
class PaperIT {
    private static Scheme scheme;
    private static Scheme swimming;
    private static PrivateKey shop;

    private final DemoTown town = SharedTown.get();
    private final ApplicationClient officer = town.officer(0);
    private final Resident resident = Residents.household(town, scheme, swimming);
    private final AccountId right = resident.right(scheme);

    @BeforeAll
    static void openShop() {
        DemoTown town = SharedTown.get();
        scheme = SchemeDesk.create(town, SchemeDesk.budget("Papier"));
        swimming = SchemeDesk.create(town, SchemeDesk.uses("Papier zwemmen"));
        shop = Shopkeepers.admitted(town, Shopkeepers.details("Boekhandel Blad", Trade.TOYS), scheme, swimming);
    }

    @Test
    void noMoreGoesOnPaperThanIsFreeAndNothingWorksBeforeApproval() {
        assertRejected(() -> PaperDesk.coupons(town, right, 2, Quantity.cents(30_000)), "NotThatMuchFree");
        assertRejected(() -> PaperDesk.coupons(town, right, 20, Quantity.cents(Long.MAX_VALUE)), "NotThatMuchFree");
        assertRejected(() -> PaperDesk.coupons(town, right, 1, Quantity.uses(3)), "BadPaperAmount");
        IssueCoupons whole = new IssueCoupons(right, 1, Quantity.cents(30_000));
        Draft unsigned = officer.call(whole);
        Hash first = officer.prepare(whole);
        assertRejected(() -> PaperDesk.coupons(town, right, 1, Quantity.cents(100)), "PaperAwaited");
        assertThatThrownBy(() -> officer.approve(first)).isInstanceOf(OperationRejectedException.class);
        assertThat(free()).isEqualTo(30_000);

        Hash second = officer.submit(unsigned);
        assertThat(town.officer(1).approve(first).failed()).isZero();
        assertThat(town.officer(1).approve(second).failed()).isOne();
        assertThat(town.query(new RightOf(right)).orElseThrow().onPaper()).isEqualTo(Amount.of(30_000));
    }

    @Test
    void aCouponPaysOnceShowsToFamilyAndAuditorAndTwoOfficersCanReverseThat() {
        ApplicationClient phone = town.client(Residents.activate(town, resident, scheme));
        PrintedCode coupon =
                PaperDesk.coupons(town, right, 1, Quantity.cents(20_000)).get(0);
        AccountId key = accountOf(coupon.key(""));
        assertRejected(() -> officer.call(new ReverseCoupon(key)), "NothingToReverse");
        spend(coupon, 15_000);
        assertThatThrownBy(() -> spend(coupon, 100)).isInstanceOf(RevertedException.class);

        PaperView own = phone.call(new MyPaper()).get(0).paper().get(0);
        assertThat(own.standing()).isEqualTo(PaperStanding.SPENT);
        assertThat(own.sales()).extracting(PaperSale::name).containsExactly("Boekhandel Blad");
        assertThat(own.order()).isEmpty();
        PaperView traced = town.auditor().call(new TracePaper(0)).get(0);
        Summary order = traced.order().orElseThrow();
        assertThat(traced.sales()).isEqualTo(own.sales());
        assertThat(Stream.of(order.preparer(), order.approver())
                        .map(by -> by.orElseThrow().staff().name()))
                .containsExactly("Olga Visser", "Omar Haddad");
        assertThat(town.auditor().call(new ShowOrder(order.order())).notes())
                .extracting(Note::key)
                .containsExactly("paper.puts.MONEY", "paper.hasPhone", "paper.mostOfRight", "paper.couponsAreCash");

        town.carryOut(new ReverseCoupon(key));
        assertThat(free()).isEqualTo(30_000);
        assertRejected(() -> officer.call(new ReverseCoupon(key)), "NothingToReverse");
    }

    @Test
    void aCardNeedsItsPinAndKeepsToItsLimitsUntilItIsToppedUpOrReplaced() {
        PinCard card = PaperDesk.card(town, right, Quantity.cents(1_000), Quantity.cents(1_500));
        Signed<Pass> bare =
                PaperDesk.exactPass(town, card.key(scheme), accountOf(shop), Trade.TOYS, Quantity.cents(100));
        assertReverts(() -> book(Pay.of(bare)), "PinNeeded");
        pay(card, 600);
        assertRejected(() -> pay(card, 401), "CardHasLess");
        town.carryOut(new TopUpCard(accountOf(card.key(scheme)), Quantity.cents(20_000)));
        assertRejected(() -> pay(card, 901), "CardHasLess");
        pay(card, 401);

        PinCard next = PaperDesk.card(town, right, Quantity.cents(28_999), Quantity.cents(1_500));
        assertRejected(() -> pay(card, 100), "CardUnusable");
        pay(next, 100);
    }

    @Test
    void guessesInParallelAndOnAllKeysOfACardShareThreeTries() {
        PinCard card = PaperDesk.card(
                town,
                List.of(
                        new CardShare(right, Quantity.cents(1_000), Quantity.cents(1_000)),
                        new CardShare(resident.right(swimming), Quantity.uses(5), Quantity.uses(1))));
        PinCard guessed = card.withPin(card.pin().equals("0000") ? "0001" : "0000");
        Signed<Pass> own = PaperDesk.exactPass(town, shop, accountOf(shop), Trade.TOYS, Quantity.cents(100));
        Signed<Pass> forged = new Signed<>(
                own.ledger(), own.contract(), own.statement(), accountOf(card.key(scheme)), own.signatures());
        assertRejected(() -> town.client(shop).call(new CheckPin(forged, guessed.pin())), "WrongSignature");

        ExecutorService tills = Executors.newFixedThreadPool(12);
        try {
            List<CompletableFuture<String>> answers = IntStream.range(0, 12)
                    .mapToObj(index -> CompletableFuture.supplyAsync(
                                    () -> PaperDesk.cardSale(
                                            town,
                                            guessed,
                                            index % 2 == 0 ? scheme : swimming,
                                            shop,
                                            Trade.TOYS,
                                            Quantity.cents(100)),
                                    tills)
                            .handle((sale, failure) -> failure.getCause().getMessage()))
                    .toList();
            assertThat(answers.stream().map(CompletableFuture::join))
                    .containsOnly("WrongPin", "PinLocked")
                    .filteredOn("WrongPin"::equals)
                    .hasSize(2);
        } finally {
            tills.shutdownNow();
        }
        assertRejected(() -> pay(card, 100), "PinLocked");
        assertThat(town.query(new TriesOf(new PinId(DemoTown.TOWN, card.order()))))
                .contains(new WrongTries(3, 3));

        officer.call(new BlockPaper(List.of(accountOf(card.key(scheme)))));
        assertThat(officer.call(new ListPaper(resident.household().rights())))
                .extracting(PaperView::standing)
                .containsExactly(PaperStanding.BLOCKED, PaperStanding.BLOCKED);
    }

    private void spend(PrintedCode coupon, long cents) {
        book(PaperDesk.couponSale(town, coupon, accountOf(shop), Trade.TOYS, Quantity.cents(cents)));
    }

    private void pay(PinCard card, long cents) {
        book(PaperDesk.cardSale(town, card, scheme, shop, Trade.TOYS, Quantity.cents(cents)));
    }

    private void book(Pay sale) {
        town.catchUp();
        town.ledger().account(shop).callForOutcome(sale).join().resultOrThrow();
        town.catchUp();
    }

    private long free() {
        return town.query(new RightOf(right)).orElseThrow().free().units();
    }

    private static AccountId accountOf(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static void assertRejected(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOf(OperationRejectedException.class).hasMessage(reason);
    }

    private static void assertReverts(ThrowingCallable call, String reason) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        revert -> assertThat(revert.code()).isEqualTo(reason));
    }
}
