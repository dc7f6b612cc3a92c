package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCause;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.audit.AuditOperations.SchemeBooks;
import org.tallystick.examples.municipality.audit.AuditOperations.ShowBooks;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.families.FamilyOperations.EraseFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.FindFamilies;
import org.tallystick.examples.municipality.families.FamilyOperations.ListErasures;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.model.Amount;

/** After the last payout: the books are compared with the ledger, and a family is erased. */
record YearEnd(Scene scene) {
    /** A family cannot be erased within 90 days of its last payout. */
    private static final Duration QUIET_TIME = Duration.ofDays(92);

    /** An erasure can be cancelled for 72 hours. */
    private static final Duration CANCELLATION_WAIT = Duration.ofDays(4);

    /** Compares each right, and the auditor's totals and books. Returns the auditor's totals. */
    Budget compareBooks() {
        DemoTown town = scene.town();
        BenefitShadowBooks books = scene.books();
        town.catchUp();
        for (ShadowBalance pocket : books.pockets()) {
            Right right =
                    town.ledger().query(new RightOf(pocket.right())).join().orElseThrow();
            books.compare(
                    "the right " + pocket.right(),
                    pocket.left(),
                    right.budget().left().units());
        }

        List<Budget> budgets = town.auditor().call(new ListSchemes()).stream()
                .filter(listed -> scene.people().schemes().contains(listed.scheme()))
                .map(listed -> listed.plan().orElseThrow().totals())
                .toList();
        Budget totals = new Budget(
                sum(budgets, Budget::granted),
                sum(budgets, Budget::reserved),
                sum(budgets, Budget::paid),
                sum(budgets, Budget::refunded));
        books.compare("the auditor's totals", books.totals(), totals);

        long debited = 0;
        for (Scheme scheme : scene.people().schemes()) {
            SchemeBooks audited = town.auditor().call(new ShowBooks(scheme));
            books.compare("the auditor's difference in " + scheme.name(), 0L, audited.difference());
            debited += audited.debited();
        }
        long paidOnce = scene.payday().paid() - books.paidTwice();
        books.compare("debited at the bank", paidOnce, debited);
        books.compare(
                "granted, less what is left",
                paidOnce,
                totals.granted().minus(totals.left()).units());
        return totals;
    }

    private static Amount sum(List<Budget> budgets, Function<Budget, Amount> part) {
        return budgets.stream().map(part).reduce(Amount.ZERO, Amount::plus);
    }

    /** Waits until all nodes currently storing dossiers confirm the erasure, then returns its number. */
    long eraseAFamily() {
        DemoTown town = scene.town();
        ScenarioFamily family = scene.people().family(Part.UNLUCKY);
        town.advance(QUIET_TIME);
        town.carryOut(new EraseFamily(family.id()));
        long number = town.officer(0).call(new ListErasures(Optional.empty())).stream()
                .map(ErasureReceipt::order)
                .filter(order -> order.cause() == ErasureCause.ORGANISATION)
                .findFirst()
                .orElseThrow()
                .number();
        town.advance(CANCELLATION_WAIT);
        DemoWait.await(
                "the receipt of the erasure",
                () -> town.ledger()
                        .query(new ReceiptOf(number))
                        .join()
                        .orElseThrow()
                        .missing()
                        .isEmpty());
        town.catchUp();
        scene.books()
                .compare(
                        "the erased family",
                        List.of(),
                        town.officer(0).call(new FindFamilies(family.home().number())));
        return number;
    }

    /** Shuts down the town and returns the number of matches per location. */
    Map<String, Long> searchPersonalData() throws IOException {
        List<String> personal = scene.people().personalData();
        long planted = new TextSearch(personal).count(personal.toString());
        scene.books().compare("the search finds planted data", true, planted >= personal.size());
        PersonalDataSearch search = new PersonalDataSearch(personal);
        search.inLedger(scene.town());
        scene.town().close();
        search.inFiles(scene.town().directory());
        return search.findings();
    }
}
