package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.families.FamilyOperations.FindFamilies;
import org.tallystick.examples.municipality.families.FamilyOperations.FoundFamily;

/** Kills, restarts and destroys nodes. Each method returns the town's recovery time in seconds. */
record Outages(Scene scene) {
    private static final long EURO = 100;

    /** Kills two of the four nodes together, which halts the ledger. Each round, 0 to 2, spares a different node. */
    double killTwo(int round) {
        DemoTown town = scene.town();
        List<String> victims = new ArrayList<>(List.of(DemoTown.AUDITOR, DemoTown.NEIGHBOUR, DemoTown.TOWN));
        victims.remove(round);
        Stopwatch outage = new Stopwatch();
        victims.forEach(town::stop);
        ConcurrentUsers.forEach(victims, town::start);
        victims.forEach(victim -> new NodeReader(town, victim).get("/v1/blocks/1"));
        town.awaitServing(DemoTown.TOWN);
        double seconds = outage.seconds();
        scene.log().accept(victims + " were killed, and are back after " + seconds + " s");
        return seconds;
    }

    /** Measures from restarting the town's killed node until a shop payment succeeds and an officer can list orders and families. */
    double restart() {
        DemoTown town = scene.town();
        ScenarioFamily family = scene.people().family(Part.UNLUCKY);
        ApplicationClient officer = town.officer(0);
        town.stop(DemoTown.TOWN);
        Stopwatch restart = new Stopwatch();
        town.start(DemoTown.TOWN);
        scene.shopping()
                .buy(
                        scene.people().bicycleShop(),
                        family,
                        family.first(scene.people().kindpakket()),
                        EURO);
        boolean hasOrders = !officer.call(ListOrders.first(false)).orders().isEmpty();
        List<FoundFamily> found = officer.call(new FindFamilies(family.home().number()));
        double seconds = restart.seconds();
        scene.books().compare("orders after a restart", true, hasOrders);
        scene.books()
                .compare(
                        "a search after a restart",
                        List.of(family.id()),
                        found.stream().map(FoundFamily::id).toList());
        scene.log().accept("the town's node was restarted in " + seconds + " s");
        return seconds;
    }

    /** The town's server is lost. Anything it had just printed must still work on the replacement. */
    double takeOver() throws IOException {
        ScenarioFamily family = scene.people().family(Part.UNLUCKY);
        ScenarioShop pool = scene.people().pool();
        ShadowBalance pocket = family.first(pool.scheme());
        PrintedCode coupon = PaperDesk.coupons(scene.town(), pocket.right(), 1, Quantity.uses(1))
                .get(0);
        family.replaceLetter();
        Stopwatch takeover = new Stopwatch();
        scene.town().takeOver();
        scene.books().mustWork(() -> {
            family.activate();
            scene.shopping()
                    .book(pool, pocket, scene.shopping().couponSale(pool, coupon, Quantity.uses(1)), SchemeDesk.PRICE);
        });
        double seconds = takeover.seconds();
        scene.log().accept("the neighbour has taken over in " + seconds + " s");
        return seconds;
    }
}
