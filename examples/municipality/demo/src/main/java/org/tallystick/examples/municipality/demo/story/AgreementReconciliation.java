package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.Mother;
import org.tallystick.examples.municipality.demo.FakeBookkeeper;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.demo.story.DeliveredInvoices.ReadInvoice;
import org.tallystick.examples.municipality.demo.story.ShadowBooks.ShadowInvoice;

/** Reconciles the shadow accounts with the ledger and each financial system at the end of the agreements scenario. */
record AgreementReconciliation(RegionScene scene, DeliveredInvoices delivered) {
    /** These accounts must be zero after all payments. */
    private static final List<String> CLEARED =
            List.of("DEBTORS", "CREDITORS", "SETTLEMENTS", "ACCRUED_INCOME", "ACCRUED_COSTS");

    /** One invoice's amounts, used to sort and compare two lists. */
    private record Amounts(long net, long vat) {
        static final Amounts NONE = new Amounts(0, 0);
        static final Comparator<Amounts> ORDER = Comparator.comparingLong(Amounts::net);
    }

    /** Records all differences in the shadow accounts. */
    void compareBooks(int firstYear) {
        scene.deals().forEach(this::compareTotals);
        for (String member : scene.region().topology().ids()) {
            compareInvoices(scene.books(), member, delivered.at(member));
            compareJournal(member, firstYear);
        }
    }

    private void compareTotals(Deal deal) {
        ShadowBooks books = scene.books();
        WorkTotals totals = scene.region()
                .ledger()
                .query(new AgreementOf(deal.id()))
                .join()
                .orElseThrow()
                .totals();
        long net = books.sum(invoice -> invoice.routing().equals(deal.routing()), ShadowInvoice::net);
        books.compareCents(
                "billed under " + deal.routing(), net, totals.billed().units());
        books.compareCents(
                "accepted less credited under " + deal.routing(),
                net,
                totals.spent().units());
        books.compareCents(
                "reserved under " + deal.routing(), 0, totals.reserved().units());
    }

    /** Compares the invoices in a member's financial system with the expected ones. */
    static void compareInvoices(ShadowBooks books, String member, List<ReadInvoice> received) {
        Map<String, List<Amounts>> expected = books.invoices().stream()
                .filter(invoice -> invoice.centsFor(member) != 0)
                .collect(Collectors.groupingBy(
                        invoice -> invoice.routing() + " " + invoice.month(),
                        Collectors.mapping(invoice -> new Amounts(invoice.net(), invoice.vat()), Collectors.toList())));
        Map<String, List<Amounts>> found = received.stream()
                .collect(Collectors.groupingBy(
                        invoice -> invoice.routing() + " " + invoice.month(),
                        Collectors.mapping(invoice -> new Amounts(invoice.net(), invoice.vat()), Collectors.toList())));
        Stream.concat(expected.keySet().stream(), found.keySet().stream())
                .distinct()
                .sorted()
                .forEach(period -> comparePeriod(
                        books,
                        period + " at " + member,
                        expected.getOrDefault(period, List.of()),
                        found.getOrDefault(period, List.of())));
    }

    private static void comparePeriod(ShadowBooks books, String what, List<Amounts> expected, List<Amounts> found) {
        int count = Math.max(expected.size(), found.size());
        List<Amounts> left = padded(expected, count);
        List<Amounts> right = padded(found, count);
        for (int i = 0; i < count; i++) {
            books.compareCents(
                    "an invoice of " + what, left.get(i).net(), right.get(i).net());
            books.compareCents(
                    "VAT on an invoice of " + what,
                    left.get(i).vat(),
                    right.get(i).vat());
        }
    }

    private static List<Amounts> padded(List<Amounts> amounts, int count) {
        return Stream.concat(amounts.stream(), Stream.generate(() -> Amounts.NONE))
                .limit(count)
                .sorted(Amounts.ORDER)
                .toList();
    }

    /** Work is attributed to the year it was done, regardless of when it is billed. */
    private void compareJournal(String member, int firstYear) {
        ShadowBooks books = scene.books();
        FakeBookkeeper journal = scene.region().finance().of(member);
        Predicate<ShadowInvoice> sold = invoice -> invoice.supplier().name().equals(member);
        Predicate<ShadowInvoice> bought = invoice -> invoice.client().equals(member);
        for (int year : List.of(firstYear, firstYear + 1)) {
            Predicate<ShadowInvoice> inYear = invoice -> invoice.month().getYear() == year;
            String where = " of " + member + " in " + year;
            long costs = books.sum(bought.and(inYear), ShadowInvoice::net);
            books.compareCents(
                    "revenue" + where,
                    books.sum(sold.and(inYear), ShadowInvoice::net),
                    -journal.balanceOf("REVENUE", year));
            books.compareCents("costs" + where, costs, journal.balanceOf("COSTS", year));
            YearBudget budget = scene.region()
                    .ledger()
                    .query(new YearBudgetOf(new Party(member), year))
                    .join()
                    .orElseThrow();
            books.compareCents("the budget" + where, costs, budget.spent().units());
        }
        books.compareCents(
                "VAT to pay of " + member, books.sum(sold, ShadowInvoice::vat), -journal.balanceOf("VAT_PAYABLE"));
        books.compareCents(
                "VAT to claim of " + member,
                books.sum(bought, ShadowInvoice::vat),
                journal.balanceOf("VAT_RECEIVABLE"));
        books.compareCents(
                "the bank of " + member,
                books.sum(invoice -> true, invoice -> invoice.centsFor(member)),
                journal.balanceOf("BANK"));
        CLEARED.forEach(purpose -> books.compareCents(purpose + " of " + member, 0, journal.balanceOf(purpose)));
    }

    /** Counts the on-chain outcomes of the work statements. */
    void countStatements(ScenarioResults results, int minStatements) {
        List<WorkRow> rows = scene.statements().stream()
                .map(scene::row)
                .filter(row -> !row.entry().isCredit())
                .toList();
        List<WorkRow> disputed = rows.stream()
                .filter(row ->
                        row.objection().isPresent() && row.trail().decider().isPresent())
                .toList();
        long corrected = disputed.stream()
                .filter(row -> row.state() == WorkState.CORRECTED)
                .count();
        long silent = rows.stream()
                .filter(row ->
                        row.state() == WorkState.BILLED && row.trail().decider().isEmpty())
                .count();
        results.mustReach("statements", rows.size(), minStatements);
        results.mustReach("disputed", disputed.size(), scene.plan().disputes());
        results.mustReach("corrected", corrected, scene.plan().disputes() / 2);
        results.mustReach("accepted_by_silence", silent, 1);
        results.mustReach(
                "care_weeks",
                rows.stream()
                        .filter(row -> row.state() == WorkState.BILLED)
                        .mapToInt(row -> row.entry().cases().size())
                        .sum(),
                (long) scene.plan().careWeeks() * scene.plan().months());
    }

    /** Shuts down the region and returns the number of matches per location. */
    Map<String, Long> searchPersonalData(List<Mother> mothers) throws IOException {
        Particulars outsideSupplier = SupplierDesk.particulars(Deals.OUTSIDE_SUPPLIER);
        List<String> personal = new ArrayList<>(List.of(
                outsideSupplier.name(), outsideSupplier.street(), outsideSupplier.vatNumber(), outsideSupplier.iban()));
        personal.addAll(BadInputs.NAMES);
        scene.deals().forEach(deal -> personal.addAll(deal.workers));
        mothers.forEach(mother -> personal.addAll(
                List.of(mother.name(), mother.insured(), mother.address().street())));
        scene.region()
                .topology()
                .members()
                .forEach(member -> member.staff().forEach(person -> personal.add(person.name())));
        long planted = new TextSearch(personal).count(personal.toString());
        scene.books().compare("the search finds planted data", true, planted >= personal.size());

        PersonalDataSearch search = new PersonalDataSearch(personal);
        search.inLedger(scene.region());
        scene.region().close();
        search.inFiles(scene.region().directory());
        return search.findings();
    }
}
