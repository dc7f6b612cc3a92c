package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.examples.municipality.demo.MadeUpTown;

/** A till that goes on selling while something else happens. For one thread at a time. */
final class TillTraffic {
    private static final int FAMILIES = 28;
    private static final int SHOPS = 6;
    private static final long CENTS = 100;
    private static final Duration BETWEEN_CUSTOMERS = Duration.ofMillis(200);

    private final MadeUpTown town;
    private final Population people;
    private final SecondBooks books = new SecondBooks();
    private final Shopping shopping;
    private final Timings times = new Timings();
    private int customers;

    /** Gives an open town its schemes, shops and families. */
    TillTraffic(MadeUpTown town) {
        this.town = town;
        this.people = Population.settle(town, FAMILIES, SHOPS);
        this.shopping = new Shopping(town, people, books);
        people.equip(town, books);
    }

    /** Serves one customer after another, at least one. */
    void sellUntil(BooleanSupplier isOver) {
        do {
            StoryFamily family = people.families().get(customers++ % FAMILIES);
            Pocket pocket = family.first(people.kindpakket());
            books.mustWork(() -> times.of(() -> shopping.buy(people.bicycleShop(), family, pocket, CENTS)));
            LockSupport.parkNanos(BETWEEN_CUSTOMERS.toNanos());
        } while (!isOver.getAsBoolean());
    }

    List<String> personalData() {
        return people.personalData();
    }

    /** Compares what each family has left with the ledger. */
    void report(StoryFigures figures) {
        town.catchUp();
        for (Pocket pocket : books.pockets()) {
            long left = town.ledger()
                    .query(new RightOf(pocket.right()))
                    .join()
                    .orElseThrow()
                    .budget()
                    .left()
                    .units();
            books.compare("the right " + pocket.right(), pocket.left(), left);
        }
        figures.mustReach("payments", books.payments(), 1);
        figures.note("payment_ms", times.summary());
        figures.judge(
                "payment_differences", books.differences(), books.differences().isEmpty());
    }
}
