package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.demo.Caseworker;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.requests.CostClaim.ClaimTerms;
import org.tallystick.examples.municipality.requests.CostClaim.Expense;
import org.tallystick.examples.municipality.requests.RequestOperations.ClaimCosts;
import org.tallystick.examples.municipality.schemes.SchemesPart.PauseScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ResumeScheme;
import org.tallystick.examples.municipality.till.CheckoutOperations.WorkingCards;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/** Accidental failures during the school year. */
final class ScenarioIncidents {
    /** The amount used for payments that must be rejected. */
    private static final long EURO = 100;

    private static final int FAMILIES_PER_MISHAP = 200;

    private final Scene scene;
    private final DemoTown town;
    private final Population people;
    private final BenefitShadowBooks books;

    ScenarioIncidents(Scene scene) {
        this.scene = scene;
        this.town = scene.town();
        this.people = scene.people();
        this.books = scene.books();
    }

    /** Runs the incidents that affect some families every six weeks. */
    void ofFamilies(int week) {
        List<ScenarioFamily> shoppers = people.shoppers();
        List<ScenarioFamily> some = shoppers.stream()
                .skip((long) week * (shoppers.size() - 10) / SchoolYear.WEEKS)
                .filter(ScenarioFamily::hasPhone)
                .limit(1 + people.families().size() / FAMILIES_PER_MISHAP)
                .toList();
        switch (week % 6) {
            case 0 ->
                ConcurrentUsers.runAll(
                        some.size(), i -> books.mustWork(() -> schoolBill(some.get(i), (week + i) % 4 == 2)));
            case 2 -> ConcurrentUsers.forEach(some, family -> books.mustWork(() -> lostPhone(family)));
            case 4 -> offlineTill(some);
            default -> {}
        }
    }

    /** The request is sent twice, as after a lost response. */
    private void schoolBill(ScenarioFamily family, boolean isDeclined) {
        ShadowBalance pocket = family.first(people.schoolCosts());
        long cents = pocket.left() / 2;
        ClaimTerms terms =
                new ClaimTerms(Secrets.random(), isDeclined ? Expense.OTHER : Expense.TRIP, town.today(), cents);
        ClaimCosts request = family.phone().claimOf(pocket.right(), terms, Caseworker.newPhoto());
        Hash claim = family.phone().client().call(request).id();
        books.compare(
                "a request sent again",
                claim,
                family.phone().client().call(request).id());
        String reason = "Dear " + family.home().name() + ", we have seen the bill.";
        if (isDeclined) {
            Caseworker.decline(town, reason, claim);
        } else {
            Caseworker.approve(town, reason, claim);
            books.pay(pocket, family.home().iban(), cents);
        }
    }

    private void lostPhone(ScenarioFamily family) {
        ScenarioShop shop = people.bicycleShop();
        Pay byFinder = scene.shopping().signedSale(shop, family, family.first(people.kindpakket()), EURO);
        family.replaceLetter();
        books.mustFail("CardUnusable", EURO, () -> shop.till().book(byFinder));
        family.activate();
    }

    /** The pool queues its sales for half an hour, then submits each twice. The same codes were shown at the theatre. */
    private void offlineTill(List<ScenarioFamily> swimmers) {
        ScenarioShop pool = people.pool();
        Quantity visit = Quantity.uses(1);
        List<String> working =
                pool.till().client().call(new WorkingCards()).get(0).cards();
        Map<ShadowBalance, Pay> outbox = new HashMap<>();
        for (ScenarioFamily family : swimmers) {
            ShadowBalance pocket = family.first(people.stadjerspas());
            if (pocket.left() > 0) {
                outbox.put(pocket, pool.till().sale(family.screen(pocket).offlineCode(visit), visit, town.now()));
            }
        }
        town.advance(Duration.ofMinutes(30));
        ConcurrentUsers.forEach(
                outbox.keySet(),
                pocket -> books.mustWork(() -> {
                    Pay sale = outbox.get(pocket);
                    books.compare(
                            "known offline",
                            true,
                            working.stream()
                                    .anyMatch(sale.pass().signer().hash().toHex()::startsWith));
                    scene.shopping().book(pool, pocket, sale, SchemeDesk.PRICE);
                    books.mustFail(
                            "AlreadyBooked", SchemeDesk.PRICE, () -> pool.till().book(sale));
                    books.mustFail(
                            "StatementRejected",
                            SchemeDesk.PRICE,
                            () -> people.theatre().till().book(sale));
                }));
    }

    void sameListAgain() {
        books.compare(
                "orders from the same list", List.of(), FamiliesDesk.upload(town, people.list(), people.kindpakket()));
        scene.log().accept("the same list is uploaded again");
    }

    void twoConcurrentTills() {
        ScenarioFamily family = people.family(Part.UNLUCKY);
        ShadowBalance pocket = family.in(people.kindpakket()).get(1);
        long all = pocket.left();
        List<ScenarioShop> shops = List.of(people.bicycleShop(), people.clothesShop());
        ConcurrentUsers.forEach(shops, shop -> {
            try {
                scene.shopping().book(shop, pocket, scene.shopping().signedSale(shop, family, pocket, all), all);
            } catch (OperationRejectedException e) {
                books.compare("the reason at the second till", "NotEnoughLeft", e.getMessage());
            }
        });
        books.compare("left after two tills at once", 0L, pocket.left());
    }

    void stoppedScheme() {
        town.officer(0).call(new PauseScheme(people.kindpakket()));
        mustRejectASale("WrongState");
        town.carryOut(new ResumeScheme(people.kindpakket()));
        scene.log().accept("a scheme was paused and resumed");
    }

    /** A family with money left tries to spend a euro of the Kindpakket. */
    void mustRejectASale(String reason) {
        ScenarioFamily family = people.family(Part.UNLUCKY);
        ScenarioShop shop = people.bicycleShop();
        Pay sale = scene.shopping().signedSale(shop, family, family.first(people.kindpakket()), EURO);
        books.mustFail(reason, EURO, () -> shop.till().book(sale));
    }

    /** A paper list from before Christmas is too late for version 1. */
    void changedContract() {
        ShadowBalance pocket = people.family(Part.UNLUCKY).first(people.stadjerspas());
        ScenarioShop pool = people.pool();
        Quantity visit = Quantity.uses(1);
        PrintedCode coupon = PaperDesk.coupons(town, pocket.right(), 1, visit).get(0);
        Instant soldAt = town.now().minus(Duration.ofDays(21));
        Supplier<Pay> late = () -> pool.till()
                .sale(scene.shopping().couponSale(pool, coupon, visit).pass(), visit, soldAt);
        books.mustFail("TooLate", SchemeDesk.PRICE, () -> pool.till().book(late.get()));
        town.release(new Entitlement(new Entitlement.Settings(2, 31)));
        town.catchUp();
        scene.shopping().book(pool, pocket, late.get(), SchemeDesk.PRICE);
        scene.log().accept("version 2 of the contract is active, and accepts a late paper list");
    }
}
