package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.BooksDesk;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.FailureMode;
import org.tallystick.examples.municipality.demo.SupplierDesk.HostedSupplier;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.examples.municipality.demo.story.DeliveredInvoices.ReadInvoice;
import org.tallystick.examples.municipality.demo.story.ExpectedRejections.BadInput;

/** Scenario: a year of agreements and care, with failures. Each month's work is submitted on the second day of the next. */
public final class AgreementYear {
    private static final int AMENDED_EVERY = 8;
    private static final long RISE = 150;

    private final RegionScene scene;
    private final DemoTown region;
    private final RegionPlan plan;
    private final DeliveredInvoices delivered;
    private final BadInputs badInputs;
    private final CareWeeks care;
    private final List<Double> outages = new CopyOnWriteArrayList<>();
    private final AtomicInteger nettings = new AtomicInteger();
    private final AtomicInteger paymentFiles = new AtomicInteger();

    private AgreementYear(RegionScene scene, DeliveredInvoices delivered) {
        this.scene = scene;
        this.region = scene.region();
        this.plan = scene.plan();
        this.delivered = delivered;
        this.badInputs = new BadInputs(scene);
        this.care = new CareWeeks(scene);
    }

    /**
     * Creates a network in a new directory, runs the scenario, and shuts down.
     *
     * @param reader gets a line for each event
     */
    public static ScenarioResults run(Path directory, RegionPlan plan, Consumer<String> reader) throws IOException {
        Stopwatch duration = new Stopwatch();
        try (DemoTown region = new DemoTown(directory, plan.topology(), plan.inProcesses());
                DeliveredInvoices delivered = new DeliveredInvoices(region)) {
            Consumer<String> log = line -> reader.accept(
                    String.format(Locale.ROOT, "%5.0f s  %s  %s", duration.seconds(), region.today(), line));
            LocalDate first = LocalDate.of(region.today().getYear() + 1, plan.firstMonth(), 1);
            region.advance(Duration.between(region.now(), Town.startOf(first).plus(Duration.ofHours(9))));
            region.open(step -> {});
            log.accept(plan.topology().members().size() + " organisations run their nodes");
            HostedSupplier outsideSupplier = Deals.prepareParties(region, first.getYear());
            RegionScene scene = new RegionScene(
                    region,
                    plan,
                    Deals.of(plan, first),
                    outsideSupplier,
                    new ShadowBooks(),
                    new ExpectedRejections(),
                    ConcurrentHashMap.newKeySet(),
                    log);
            ConcurrentUsers.forEach(scene.deals(), deal -> Deals.sign(scene, deal, first));
            log.accept(scene.deals().size() + " agreements are signed");

            AgreementYear year = new AgreementYear(scene, delivered);
            year.runFrom(YearMonth.from(first));
            ScenarioResults results = year.collectResults(first.getYear());
            results.note("duration_s", duration.seconds());
            return results;
        }
    }

    private void runFrom(YearMonth first) {
        badInputs.inForms();
        for (int index = 0; index < plan.months(); index++) {
            YearMonth month = first.plusMonths(index);
            scene.goTo(month.plusMonths(1).atDay(2));
            MonthOfWork work = new MonthOfWork(scene, month, index);
            work(work, month, index);
            afterWork(work, month);
            delivered.checkNew();
            scene.log()
                    .accept(scene.statements().size() + " statements and "
                            + scene.books().invoices().size() + " invoices so far");
            if (index == plan.months() - 1) {
                badInputs.silenceDuringAStop(work.statedUnder(scene.deal(DealKind.SILENT)));
                scene.log().accept("the contract was paused, which extended the response period");
            }
        }
        settle();
    }

    private void work(MonthOfWork work, YearMonth month, int index) {
        region.finance()
                .setFailureMode(
                        switch (month.getMonth()) {
                            case NOVEMBER -> FailureMode.UNAVAILABLE;
                            case JANUARY -> FailureMode.DROPS_RESPONSES;
                            default -> FailureMode.HEALTHY;
                        });
        ConcurrentUsers.forEach(
                region.topology().ids(), id -> region.organisation(id).manager());
        withKill(month.getMonth() == Month.DECEMBER, work::state);
        withKill(month.getMonth() == Month.JANUARY, work::respond);
        ConcurrentUsers.runAll(2, lane -> {
            if (lane == 0) {
                work.followUp();
            } else {
                care.runMonth(month, index);
            }
        });
        scene.awaitDueCalls();
    }

    /** Kills the node once the first worker has completed a step. */
    private void withKill(boolean isKilling, Runnable work) {
        int before = stepsSoFar();
        ConcurrentUsers.runAll(isKilling ? 2 : 1, lane -> {
            if (lane == 0) {
                work.run();
            } else {
                DemoWait.await("a first step", () -> stepsSoFar() > before);
                killAndRestart();
            }
        });
    }

    private int stepsSoFar() {
        return scene.statements().size() + scene.books().invoices().size();
    }

    private void killAndRestart() {
        String victim = plan.victim(outages.size());
        Stopwatch outage = new Stopwatch();
        region.stop(victim);
        region.start(victim);
        region.awaitServing(victim);
        outages.add(outage.seconds());
        scene.log()
                .accept("the node of " + victim + " was killed in mid-work, and is back after " + outage.seconds()
                        + " s");
    }

    private void afterWork(MonthOfWork work, YearMonth month) {
        switch (month.getMonth()) {
            case NOVEMBER -> {
                badInputs.inStatements(month, work);
                badInputs.withoutTheRightLines(month, work);
                Deals.giveNotice(scene, scene.deal(DealKind.ENDING));
                scene.goTo(region.today().plusDays(1));
                scene.log().accept("a client has given notice; the financial systems were down for a day");
            }
            case DECEMBER -> {
                badInputs.beyondTheMandate(month);
                Deals.transfer(scene, scene.deal(DealKind.MOVING), DemoTown.FOUNDATION);
                settle();
                badInputs.amendedMeanwhile(month);
                scene.log().accept("one agreement is transferred, and one amended");
            }
            case JANUARY -> badInputs.tooLate(month);
            case MARCH ->
                ConcurrentUsers.forEach(
                        scene.deals().stream()
                                .filter(deal -> deal.kind == DealKind.LENDING && deal.number % AMENDED_EVERY == 0)
                                .toList(),
                        deal -> Deals.amend(scene, deal, RISE));
            default -> {}
        }
        region.finance().setFailureMode(FailureMode.HEALTHY);
        scene.awaitDueCalls();
    }

    /** Organisations net their mutual debts, then pay the remainder and record incoming payments. */
    private void settle() {
        scene.awaitDueCalls();
        List<BooksDesk> desks = region.topology().ids().stream()
                .map(id -> new BooksDesk(region.organisation(id)))
                .toList();
        List<DemoOrganisation> lenders =
                plan.lenders().stream().map(region::organisation).toList();
        ConcurrentUsers.runAll(
                lenders.size(),
                index -> lenders.subList(0, index).forEach(new BooksDesk(lenders.get(index))::proposeNetting));
        region.catchUp();
        ConcurrentUsers.forEach(lenders, lender -> nettings.addAndGet(new BooksDesk(lender).signNettings()));
        region.catchUp();
        ConcurrentUsers.forEach(desks, desk -> paymentFiles.addAndGet(desk.pay().size()));
        region.catchUp();
        ConcurrentUsers.forEach(desks, BooksDesk::receive);
        scene.log().accept("all invoices are netted and paid");
    }

    private ScenarioResults collectResults(int firstYear) throws IOException {
        region.catchUp();
        delivered.checkNew();
        AgreementReconciliation reckoning = new AgreementReconciliation(scene, delivered);
        reckoning.compareBooks(firstYear);
        ScenarioResults results = new ScenarioResults();
        results.note("organisations", plan.topology().members().size());
        results.note("agreements", scene.deals().size());
        reckoning.countStatements(results, plan.minStatements());
        checkInvoices(results);
        results.mustReach("nettings", nettings.get(), 1);
        results.note("payment_files", paymentFiles.get());
        results.note("outages_s", outages);
        List<BadInput> tried = scene.rejections().all();
        results.note("bad_inputs", tried);
        results.mustBeZero(
                "wrong_reasons",
                tried.stream().filter(input -> !input.isRight()).count());
        boolean rootsEqual = NodeReader.rootsEqual(scene.region());
        results.check("roots_equal", rootsEqual, rootsEqual);
        results.note("blocks", region.ledger().head().height());
        scene.log().accept("the books are compared, and each invoice is checked");

        Map<String, Long> locations = reckoning.searchPersonalData(care.mothers());
        results.mustBeZero(
                "personal_data_found",
                locations.values().stream().mapToLong(Long::longValue).sum());
        results.note("personal_data_places", locations);
        List<String> differences = scene.books().differences();
        results.mustBeZero("books_differ_cents", scene.books().differingCents());
        results.check("differences", differences, differences.isEmpty());
        return results;
    }

    private void checkInvoices(ScenarioResults results) {
        List<ReadInvoice> documents = delivered.all();
        long creditNotes =
                documents.stream().filter(invoice -> invoice.net() < 0).count();
        List<List<String>> invalid = delivered.invalid();
        results.mustReach("invoices", documents.size() - creditNotes, plan.minInvoices());
        results.mustReach("credit_notes", creditNotes, 1);
        results.note(
                "billed_cents", documents.stream().mapToLong(ReadInvoice::net).sum());
        results.mustBeZero("invalid_invoices", invalid.size());
        results.note(
                "invoice_faults",
                invalid.stream().flatMap(List::stream).distinct().toList());
        results.mustBeZero("number_gaps", DeliveredInvoices.numberGaps(documents));
        results.mustBeZero("delivered_twice", delivered.deliveredTwice());
    }
}
