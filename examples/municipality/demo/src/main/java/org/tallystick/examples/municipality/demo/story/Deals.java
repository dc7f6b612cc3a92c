package org.tallystick.examples.municipality.demo.story;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.demo.SupplierDesk.HostedSupplier;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;

/** Generates, signs and changes the scenario's agreements. */
final class Deals {
    static final String OUTSIDE_SUPPLIER = "Ivo Tuinstra Groenadvies";

    /** The project's milestones. The second exceeds a manager's signing limit. */
    static final List<Long> MILESTONES = List.of(480_000L, 1_275_050L);

    private static final long PROJECT_MAXIMUM = 1_800_000;
    private static final long PROJECT_MANAGER = 500_000;
    private static final long MAXIMUM = 400_000_000;
    private static final long YEAR_BUDGET = 5_000_000_000L;
    private static final int MIN_CASES = 3;
    static final int DAYS_OF_SILENCE = 10;

    private static final List<String> FIRST_NAMES = List.of(
            "Anouk",
            "Bastiaan",
            "Chantal",
            "Driss",
            "Esmée",
            "Floris",
            "Gülay",
            "Hidde",
            "Ilse",
            "Jeroen",
            "Kirsten",
            "Lennart",
            "Manon",
            "Nabil",
            "Olaf",
            "Puck",
            "Quinten",
            "Roos");
    private static final List<String> LAST_NAMES = List.of(
            "Akkerman",
            "Boomsma",
            "Castelein",
            "Dijkhuizen",
            "El Amrani",
            "Feenstra",
            "Goedhart",
            "Haverkamp",
            "IJsselstein",
            "Jongbloed",
            "Kalkman",
            "Lammers",
            "Molenaar",
            "Nijhuis",
            "Oosterveld",
            "Pasveer",
            "Rietveld",
            "Schippers",
            "Terpstra",
            "Uitdehaag");

    private final RegionPlan plan;
    private final LocalDate first;
    private final List<Deal> deals = new ArrayList<>();
    private int persons;

    private Deals(RegionPlan plan, LocalDate first) {
        this.plan = plan;
        this.first = first;
    }

    /** Generates a plan's agreements from a start date, without proposing them. */
    static List<Deal> of(RegionPlan plan, LocalDate first) {
        return new Deals(plan, first).generate();
    }

    private List<Deal> generate() {
        add(DealKind.LENDING, DemoTown.NEIGHBOUR, DemoTown.TOWN, plan.workers());
        for (DealKind kind : List.of(DealKind.SILENT, DealKind.ENDING, DealKind.MOVING, DealKind.QUARTERLY)) {
            add(kind, DemoTown.TOWN, DemoTown.NEIGHBOUR, plan.workers());
        }
        add(DealKind.PROJECT, DemoTown.NEIGHBOUR, DemoTown.TOWN, 0);
        add(DealKind.OUTSIDE, DemoTown.TOWN, DemoTown.TOWN, 1);
        plan.careOrganisations().forEach(supplier -> add(DealKind.CARE, DemoTopology.INSURER, supplier, 0));
        List<String> lenders = plan.lenders();
        for (int turn = 0; deals.size() < plan.agreements(); turn++) {
            int distance = 1 + turn / lenders.size() % (lenders.size() - 1);
            String supplier = lenders.get((turn + distance) % lenders.size());
            add(DealKind.LENDING, lenders.get(turn % lenders.size()), supplier, plan.workers() + turn % 2);
        }
        return List.copyOf(deals);
    }

    private void add(DealKind kind, String client, String supplier, int workers) {
        // The final care is entered and billed in the following month.
        int months = plan.months() + (kind == DealKind.CARE ? 1 : 0);
        List<String> names = Stream.generate(this::nextName).limit(workers).toList();
        deals.add(new Deal(
                deals.size(),
                kind,
                client,
                supplier,
                names,
                first,
                first.plusMonths(months).minusDays(1)));
    }

    private String nextName() {
        int number = persons++;
        return FIRST_NAMES.get(number % FIRST_NAMES.size()) + " " + LAST_NAMES.get(number / FIRST_NAMES.size());
    }

    /** Each organisation publishes its details and sets its budgets, and the town admits an external supplier. */
    static HostedSupplier prepareParties(DemoTown region, int firstYear) {
        ConcurrentUsers.forEach(region.topology().ids(), id -> {
            DemoOrganisation party = region.organisation(id);
            TermsDesk.publish(party);
            ConcurrentUsers.runAll(2, year -> TermsDesk.budget(party, firstYear + year, YEAR_BUDGET));
        });
        return SupplierDesk.admitted(
                region.organisation(DemoTown.TOWN),
                region.key("outside supplier"),
                SupplierDesk.particulars(OUTSIDE_SUPPLIER));
    }

    /** The client proposes, and the supplier signs. */
    static void sign(RegionScene scene, Deal deal, LocalDate first) {
        boolean isOutside = deal.kind == DealKind.OUTSIDE;
        deal.offer = termsOf(deal, isOutside ? scene.outsideSupplier().party() : new Party(deal.supplier), first)
                .build();
        if (isOutside) {
            TermsDesk.propose(scene.clientOf(deal), deal.offer);
            TermsDesk.signAsSupplier(scene.outsideSupplier().client(), deal.offer);
        } else {
            TermsDesk.agree(deal.offer, scene.clientOf(deal), scene.supplierOf(deal));
        }
        if (deal.kind != DealKind.CARE) {
            deal.basis = WorkDesk.basis(scene.preparerOf(deal), deal.id());
        }
    }

    static TermsBuilder termsOf(Deal deal, Party supplier, LocalDate first) {
        TermsBuilder terms = new TermsBuilder(new Party(deal.client), supplier, first, deal.lastDay)
                .titleAndDescription("Overeenkomst " + (deal.number + 1), "")
                .codes(new Codes("43510", "610"), new Codes("83510", "720"), deal.routing())
                .indexing(BigDecimal.valueOf(deal.indexing, 2).toPlainString())
                .maximum(MAXIMUM);
        for (int rate = 0; rate < Deal.RATES.size(); rate++) {
            terms.rate(Deal.RATES.get(rate), deal.prices.get(rate));
        }
        if (deal.kind == DealKind.CARE) {
            return terms.care(MIN_CASES).vat(VatCategory.E, 0, "Vrijgesteld: artikel 11, lid 1, onder g, Wet OB 1968");
        }
        terms.vat(deal.vatPercent == 0 ? VatCategory.O : VatCategory.S, deal.vatPercent, "");
        return switch (deal.kind) {
            case SILENT -> terms.silence(DAYS_OF_SILENCE, MAXIMUM);
            case QUARTERLY -> terms.periods(Cycle.QUARTER, /* isBilledAtOnce= */ true);
            case ENDING -> terms.days(/* notice= */ 14, /* payment= */ 30, /* cutOff= */ 31);
            case PROJECT ->
                terms.milestone("Ontwerp", MILESTONES.get(0))
                        .milestone("Oplevering", MILESTONES.get(1))
                        .maximum(PROJECT_MAXIMUM)
                        .mandates(PROJECT_MAXIMUM, PROJECT_MANAGER);
            default -> terms;
        };
    }

    /** Both sides sign an increase to the first rate, which applies to all subsequent work statements. */
    static void amend(RegionScene scene, Deal deal, long rise) {
        deal.prices.set(0, deal.prices.get(0) + rise);
        deal.offer = TermsBuilder.after(deal.offer).price(0, deal.prices.get(0)).build();
        TermsDesk.agree(deal.offer, scene.supplierOf(deal), scene.clientOf(deal));
        deal.basis = WorkDesk.basis(scene.preparerOf(deal), deal.id());
    }

    /** The client terminates the agreement at the end of this month. */
    static void giveNotice(RegionScene scene, Deal deal) {
        deal.lastDay = YearMonth.from(scene.region().today()).atEndOfMonth();
        TermsDesk.giveNotice(scene.clientOf(deal), deal.id(), deal.lastDay);
    }

    /** The client and both suppliers sign a transfer to the new supplier. */
    static void transfer(RegionScene scene, Deal deal, String successor) {
        DemoOrganisation leaving = scene.supplierOf(deal);
        deal.supplier = successor;
        deal.offer = TermsBuilder.after(deal.offer)
                .parties(new Party(deal.client), new Party(successor))
                .build();
        TermsDesk.agree(deal.offer, scene.clientOf(deal), leaving, scene.supplierOf(deal));
        deal.basis = WorkDesk.basis(scene.preparerOf(deal), deal.id());
    }
}
