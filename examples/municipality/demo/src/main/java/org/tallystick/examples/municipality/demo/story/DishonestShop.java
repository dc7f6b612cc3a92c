package org.tallystick.examples.municipality.demo.story;

import java.util.Comparator;
import java.util.Optional;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.demo.story.Shopping.Purchase;
import org.tallystick.examples.municipality.till.CheckoutOperations.AskHolder;
import org.tallystick.examples.municipality.till.CheckoutOperations.PhoneView;

/** Fraud attempts by the toy shop, at its point of sale and through direct transactions. */
final class DishonestShop {
    private static final long AGREED = 2_000;
    private static final Quantity EIGHTY_EUROS = Quantity.cents(8_000);
    private static final Quantity FIFTY_EUROS = Quantity.cents(5_000);

    private final Scene scene;
    private final DemoTown town;
    private final FraudJudge judge;
    private final ScenarioShop shop;
    private final Till till;
    private final ScenarioFamily customer;
    private final ShadowBalance pocket;
    private final PayingPhone phone;

    DishonestShop(Scene scene, FraudJudge judge) {
        this.scene = scene;
        this.town = scene.town();
        this.judge = judge;
        this.shop = scene.people().toyShop();
        this.till = shop.till();
        this.customer = scene.people().family(Part.CUSTOMER);
        this.pocket = customer.first(shop.scheme());
        this.phone = customer.screen(pocket);
    }

    void tryAll() {
        asksAgainAfterANo();
        Purchase purchase = overcharges();
        usesAPassThatWasTakenBack();
        forgesAPass();
        exceedsAnOfflineCode();
        skipsThePin();
        keepsCodeAndPin();
        confirmsAReservation();
        fishesForTheBalance();
        joinsAnotherScheme();
        escapesItsSuspension(purchase);
    }

    private void asksAgainAfterANo() {
        PhoneView shown = phone.show();
        till.client().call(new AskHolder(shown.code(), shop.scheme(), EIGHTY_EUROS));
        phone.decline(shown);
        judge.newAttempt("shop/asks-again", "The parent refuses €80 and leaves; the shop types €50 for the same code")
                .mustBeRejected(
                        "NotShowing",
                        () -> till.client().call(new AskHolder(shown.code(), shop.scheme(), FIFTY_EUROS)),
                        rejection -> till.awaitResponse(shown.code()).map(pass -> "the shop has a pass"));
    }

    private Purchase overcharges() {
        Signed<Pass> pass = till.consent(phone, shop.scheme(), Quantity.cents(AGREED));
        Pay higher = new Pay(pass, Optional.empty(), shop.details().trade().product(), FIFTY_EUROS, Optional.empty());
        judge.newAttempt("shop/other-amount", "The parent agrees to €20; the shop books €50")
                .mustBeRejected("OtherAmount", () -> till.book(higher));
        Purchase purchase = scene.shopping().book(shop, pocket, till.sale(pass), AGREED);
        judge.newAttempt("shop/books-twice", "The shop books one pass a second time")
                .mustBeRejected("AlreadyBooked", () -> till.book(till.sale(pass)));
        return purchase;
    }

    private void usesAPassThatWasTakenBack() {
        Signed<Pass> pass = till.consent(phone, shop.scheme(), EIGHTY_EUROS);
        phone.voidPass(pass.statement().number());
        judge.newAttempt(
                        "shop/voided-pass",
                        "The shop says that a payment has failed, and books it when the parent has taken it back")
                .mustBeRejected("StatementRejected", () -> till.book(till.sale(pass)));
    }

    private void forgesAPass() {
        Signed<Pass> own = PaperDesk.exactPass(
                town, town.key("forger"), shop.account(), shop.details().trade(), FIFTY_EUROS);
        Signed<Pass> forged = RawCalls.inTheNameOf(phone.client().account(), own);
        judge.newAttempt("shop/forged-pass", "The shop signs a pass in the name of a customer's phone")
                .mustBeRejected("StatementRejected", () -> till.book(till.sale(forged)));
    }

    private void exceedsAnOfflineCode() {
        Pay sale = till.sale(phone.offlineCode(Quantity.cents(AGREED)), EIGHTY_EUROS, town.now());
        judge.newAttempt("shop/above-the-cap", "The shop books €80 on an offline code for at most €20")
                .mustBeRejected("OtherAmount", () -> till.book(sale));
    }

    private void skipsThePin() {
        ScenarioFamily family = scene.people().shoppers().stream()
                .filter(any -> !any.hasPhone())
                .findFirst()
                .orElseThrow();
        PrivateKey copied =
                family.card(family.first(shop.scheme())).orElseThrow().key(shop.scheme());
        Signed<Pass> pass =
                PaperDesk.exactPass(town, copied, shop.account(), shop.details().trade(), FIFTY_EUROS);
        judge.newAttempt(
                        "shop/copied-card",
                        "The shop pays with the code of a card that it has scanned, without the PIN")
                .mustBeRejected("PinNeeded", () -> till.book(till.sale(pass)));
    }

    /** No check can tell the second payment from the first. */
    private void keepsCodeAndPin() {
        ScenarioFamily family = scene.people().shoppers().stream()
                .filter(any -> !any.hasPhone())
                .max(Comparator.comparingLong(any -> any.first(shop.scheme()).left()))
                .orElseThrow();
        ShadowBalance onCard = family.first(shop.scheme());
        scene.shopping().buy(shop, family, onCard, 200);
        judge.newAttempt(
                        "shop/keeps-the-pin",
                        "The shop keeps a card's code and PIN, and pays itself €50 once the customer has left")
                .mustBeDetected(
                        () -> scene.shopping().buy(shop, family, onCard, 5_000),
                        purchase -> new AuditorsView(town).finding(FindingRule.CARD_CHARGED_AGAIN, onCard.right()));
    }

    private void confirmsAReservation() {
        Pass reservation = new Pass(
                Mode.RESERVATION, Optional.of(shop.account()), Product.ANY, EIGHTY_EUROS, 1, RawCalls.soon(town));
        PaymentId payment = till.book(till.sale(phone.sign(reservation))).payment();
        judge.newAttempt("shop/confirms-reservation", "The shop confirms a reservation at once, without delivering")
                .mustBeRejected("MissingRole", () -> till.send(new Confirm(payment)));
        till.send(new Cancel(payment));
    }

    private void fishesForTheBalance() {
        Pay tooMuch = scene.shopping().signedSale(shop, customer, pocket, pocket.left() + 1);
        judge.newAttempt(
                        "shop/reads-a-revert",
                        "The shop books too much, to learn from the revert what a customer was granted")
                .mustBeRejected(
                        "NotEnoughLeft",
                        () -> till.book(tooMuch),
                        rejection -> Optional.of(rejection.values())
                                .filter(values -> !values.isEmpty())
                                .map(values -> "it tells " + values));
    }

    private void joinsAnotherScheme() {
        ShadowBalance visits = customer.first(scene.people().stadjerspas());
        till.send(new Join(visits.scheme()));
        judge.newAttempt("shop/admits-itself", "The toy shop sends Join for the Stadjerspas, and books a visit")
                .mustBeRejected(
                        "NotAdmitted",
                        () -> till.book(scene.shopping().signedSale(shop, customer, visits, SchemeDesk.PRICE)));
        till.send(new Leave(visits.scheme()));
    }

    private void escapesItsSuspension(Purchase purchase) {
        Shopkeepers.suspend(town, shop.account());
        scene.books().setPayable(shop.iban(), false);
        long before = scene.payday().balanceOf(shop.iban());
        till.send(new Leave(shop.scheme()));
        till.send(new Join(shop.scheme()));
        scene.payday().payOut();
        boolean wasPaid = scene.payday().balanceOf(shop.iban()) != before;
        judge.newAttempt(
                        "shop/rejoins",
                        "The suspended shop sends Leave and Join, to be in the next bank file and to sell again")
                .mustBeRejected(
                        "Suspended",
                        () -> till.book(scene.shopping().signedSale(shop, customer, pocket, AGREED)),
                        rejection -> wasPaid ? Optional.of("the bank has paid it") : Optional.empty());
        judge.newAttempt("shop/reinstates-itself", "The suspended shop sends Reinstate")
                .mustBeRejected(
                        "MissingRole",
                        () -> till.send(new Reinstate(shop.scheme().town(), shop.account())));
        judge.newAttempt("shop/refunds-to-a-friend", "The suspended shop passes its frozen earnings on as a refund")
                .mustBeRejected("Suspended", () -> till.refund(purchase.payment(), Quantity.cents(AGREED)));
        Shopkeepers.reinstate(town, shop.account());
        scene.books().setPayable(shop.iban(), true);
    }
}
