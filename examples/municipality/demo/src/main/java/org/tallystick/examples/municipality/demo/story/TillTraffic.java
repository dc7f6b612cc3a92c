package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.examples.municipality.demo.DemoTown;

/** Generates background point-of-sale load. Not thread-safe. */
final class TillTraffic {
    private static final int FAMILIES = 28;
    private static final int SHOPS = 6;
    private static final long CENTS = 100;
    private static final Duration CUSTOMER_INTERVAL = Duration.ofMillis(200);

    private final DemoTown town;
    private final Population people;
    private final BenefitShadowBooks books = new BenefitShadowBooks();
    private final Shopping shopping;
    private final Timings times = new Timings();
    private int customers;

    /** Populates an open town with schemes, shops and families. */
    TillTraffic(DemoTown town) {
        this.town = town;
        this.people = Population.settle(town, FAMILIES, SHOPS);
        this.shopping = new Shopping(town, people, books);
        people.equip(town, books);
    }

    /** Serves customers sequentially, always at least one. */
    void sellUntil(BooleanSupplier isOver) {
        do {
            ScenarioFamily family = people.families().get(customers++ % FAMILIES);
            ShadowBalance pocket = family.first(people.kindpakket());
            books.mustWork(() -> times.of(() -> shopping.buy(people.bicycleShop(), family, pocket, CENTS)));
            LockSupport.parkNanos(CUSTOMER_INTERVAL.toNanos());
        } while (!isOver.getAsBoolean());
    }

    List<String> personalData() {
        return people.personalData();
    }

    /** Compares each family's balance with the ledger. */
    void report(ScenarioResults results) {
        town.catchUp();
        for (ShadowBalance pocket : books.pockets()) {
            long left = town.ledger()
                    .query(new RightOf(pocket.right()))
                    .join()
                    .orElseThrow()
                    .budget()
                    .left()
                    .units();
            books.compare("the right " + pocket.right(), pocket.left(), left);
        }
        results.mustReach("payments", books.payments(), 1);
        results.note("payment_ms", times.summary());
        results.check(
                "payment_differences", books.differences(), books.differences().isEmpty());
    }
}
