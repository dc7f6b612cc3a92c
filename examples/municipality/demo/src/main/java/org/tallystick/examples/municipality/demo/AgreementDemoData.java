package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.demo.SupplierDesk.HostedSupplier;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.statements.WorkOperations.TypedLine;
import org.tallystick.examples.municipality.suppliers.SupplierOperations;
import org.tallystick.model.Hash;

/** Seeds a new region with a few agreements and their history, so that each role has data and tasks. Safe to rerun after a crash. */
public final class AgreementDemoData {
    /** Marker file in the town's directory, written once seeding is complete. */
    private static final String SEEDED_MARKER = "traded";

    private static final int MONTHS_BACK = 3;
    private static final long BUDGET = 20_000_000;
    private static final String RATE = "Uurtarief";
    private static final String GARDENER = "Hovenier De Linde";

    private final DemoTown region;
    private final DemoOrganisation town;
    private final DemoOrganisation neighbour;
    private final DemoOrganisation carers;
    private final DemoOrganisation insurer;
    private final YearMonth first;

    /** The region must be open, with {@link DemoTopology#ALL_SUBJECTS}, and its clock must be in the present. */
    public AgreementDemoData(DemoTown region) {
        this.region = region;
        this.town = region.organisation(DemoTown.TOWN);
        this.neighbour = region.organisation(DemoTown.NEIGHBOUR);
        this.carers = region.organisation(DemoTown.FOUNDATION);
        this.insurer = region.organisation(DemoTopology.INSURER);
        LocalDate created =
                Town.day(Instant.ofEpochMilli(region.ledger().genesis().timestamp()));
        this.first = YearMonth.from(created.plusWeeks(BenefitsDemoData.WEEKS)).minusMonths(MONTHS_BACK);
    }

    /** A role's URL, with a hint on what to try. */
    public record RoleLink(String role, String address, String hint) {}

    /** Generates any missing history, and returns a URL for each role. */
    public List<RoleLink> seed() throws IOException {
        Path mark = region.directory().resolve(SEEDED_MARKER);
        if (!Files.exists(mark)) {
            trade();
            Files.createFile(mark);
        }
        return List.of(
                new RoleLink(
                        "Client",
                        signedIn(town, Organisation.BUDGET_HOLDER, "contracts"),
                        "a budget holder of Kerfstede: accept the hours that wait, or fill in a new agreement"),
                new RoleLink(
                        "Supplier",
                        signedIn(neighbour, Organisation.BUDGET_HOLDER, "contracts"),
                        "a budget holder of Lindewaard: correct the disputed statement, or net what both owe"),
                new RoleLink(
                        "Gardener",
                        town.uri() + "/app/#/supplier",
                        "an outside supplier: type the code "
                                + code(SupplierOperations.CODE_KIND).text() + ", and state this month's hours"),
                new RoleLink(
                        "Care",
                        signedIn(carers, CarePart.OFFICE, "care"),
                        "the care office: open a case, and send its letter"),
                new RoleLink(
                        "Mother",
                        carers.uri() + "/app/#/" + new CareDemoData(new CareDesk(carers)).routeWithLetter(),
                        "give consent, and answer a visit that you log as the carer; works in one browser"),
                new RoleLink(
                        "Carer", signedIn(carers, CarePart.CARER, "carer"), "log a visit, also without a connection"),
                new RoleLink("Midwife", signedIn(carers, CarePart.MIDWIFE, "midwife"), "give extra hours"),
                new RoleLink(
                        "Insurer",
                        signedIn(insurer, Organisation.BUDGET_HOLDER, "contracts"),
                        "accept the bill for three care weeks"));
    }

    private static String signedIn(DemoOrganisation organisation, String role, String pages) {
        return organisation.uri() + "/app/kit/sign-in.html#as=" + role + "&back=/" + pages;
    }

    private Hash secret(String use) {
        return Secrets.of(region.key("trade"), region.ledger().chainId()).derive(use);
    }

    private PrintedCode code(char kind) {
        return PrintedCode.of(kind, secret("code " + kind));
    }

    private void trade() {
        ConcurrentUsers.forEach(List.of(town, neighbour, carers, insurer), this::getReady);
        region.catchUp();
        ConcurrentUsers.forEach(
                List.<Runnable>of(this::borrowAdvisers, this::lendInspectors, this::hireAGardener, this::giveCare),
                Runnable::run);
        region.catchUp();
    }

    private void getReady(DemoOrganisation party) {
        BenefitsDemoData.endOpenOrders(party.budgetHolder(0));
        // A visitor's first agreement may begin in the next year.
        int lastYear = first.plusMonths(MONTHS_BACK + 1).getYear();
        ConcurrentUsers.runAll(2 + lastYear - first.getYear(), lane -> {
            if (lane == 0) {
                TermsDesk.publish(party);
            } else {
                TermsDesk.budget(party, first.getYear() + lane - 1, BUDGET);
            }
        });
    }

    private TermsBuilder terms(DemoOrganisation client, Party supplier, String title, long cents) {
        return new TermsBuilder(
                        TermsDesk.partyOf(client),
                        supplier,
                        first.atDay(1),
                        first.plusMonths(11).atEndOfMonth())
                .titleAndDescription(title, "")
                .rate(RATE, cents)
                .days(/* notice= */ 30, /* payment= */ 30, /* cutOff= */ 120);
    }

    /** Builds an offer that is identical on every start. */
    private OfferedTerms offer(TermsBuilder terms) {
        Wording words = terms.build().wording();
        return terms.build(new Wording(
                secret("salt of " + words.title()),
                secret(words.title()),
                words.title(),
                words.description(),
                words.rates(),
                words.milestones(),
                words.client(),
                words.supplier(),
                words.routing(),
                words.exemption()));
    }

    private List<DeskStatement> state(ApplicationClient person, Hash agreement, int month, String... workers) {
        List<TypedLine> rows = IntStream.range(0, workers.length)
                .mapToObj(index -> WorkDesk.total(workers[index], RATE, 3_200 + 850L * ((month + 2 * index) % 5)))
                .toList();
        return WorkDesk.prepare(person, agreement, first.plusMonths(month), rows);
    }

    private List<DeskStatement> approved(
            DemoOrganisation supplier, DemoOrganisation client, Hash agreement, int month, String... workers) {
        List<DeskStatement> works = state(supplier.teamLead(), agreement, month, workers);
        WorkDesk.approve(supplier.manager(), works);
        client.catchUpWith(supplier);
        return works;
    }

    /** Two months are billed. In the third, one work statement is disputed and two are pending. */
    private void borrowAdvisers() {
        TermsBuilder terms = terms(town, TermsDesk.partyOf(neighbour), "Inleen van beleidsadviseurs", 8_750)
                .maximum(15_000_000)
                .indexing("2.5");
        Hash id = TermsDesk.agree(offer(terms), town, neighbour);
        for (int month = 0; month < MONTHS_BACK; month++) {
            if (month < MONTHS_BACK - 1) {
                WorkDesk.accept(
                        town.manager(),
                        approved(neighbour, town, id, month, "Anouk Feenstra", "Driss Lammers", "Roos Nijhuis"));
            } else {
                WorkDesk.dispute(
                        town.manager(),
                        approved(neighbour, town, id, month, "Roos Nijhuis"),
                        DisputeGround.QUANTITY,
                        "Roos was twee dagen ziek.");
                approved(neighbour, town, id, month, "Anouk Feenstra", "Driss Lammers");
            }
        }
    }

    private void lendInspectors() {
        Hash id = TermsDesk.agree(
                offer(terms(neighbour, TermsDesk.partyOf(town), "Toezicht op de bouw", 7_125)
                        .maximum(6_000_000)),
                neighbour,
                town);
        for (int month = 0; month < MONTHS_BACK; month++) {
            WorkDesk.accept(neighbour.manager(), approved(town, neighbour, id, month, "Floris Terpstra"));
        }
    }

    private void hireAGardener() {
        HostedSupplier gardener = SupplierDesk.admitted(
                town, code(SupplierOperations.CODE_KIND).key(""), SupplierDesk.particulars(GARDENER));
        OfferedTerms offer = offer(terms(town, gardener.party(), "Onderhoud van het stadspark", 4_900)
                .maximum(2_500_000));
        TermsDesk.propose(town, offer);
        TermsDesk.signAsSupplier(gardener.client(), offer);
        WorkDesk.accept(town.manager(), state(gardener.client(), offer.agreement(), MONTHS_BACK - 1, "Ivo Tuinstra"));
    }

    private void giveCare() {
        TermsBuilder terms = terms(insurer, TermsDesk.partyOf(carers), "Kraamzorg", 6_208)
                .maximum(50_000_000)
                .care(CareDemoData.CLOSED)
                .vat(VatCategory.E, 0, "Vrijgesteld: artikel 11, lid 1, onder g, Wet OB 1968");
        Hash id = TermsDesk.agree(offer(terms), insurer, carers);
        new CareDemoData(new CareDesk(carers)).seed(id);
    }
}
