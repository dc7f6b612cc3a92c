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
import org.tallystick.examples.municipality.demo.Lanes;
import org.tallystick.examples.municipality.demo.MadeUpBookkeeper.Mood;
import org.tallystick.examples.municipality.demo.MadeUpOrganisation;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Patience;
import org.tallystick.examples.municipality.demo.SupplierDesk.HostedSupplier;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.examples.municipality.demo.story.DeliveredInvoices.ReadInvoice;
import org.tallystick.examples.municipality.demo.story.Refusals.BadInput;

/** A year of agreements and care, month by month, with what goes wrong in one. Each month is stated on the second day of the next. */
public final class AgreementYear {
    private static final int AMENDED_EVERY = 8;
    private static final long RISE = 150;

    private final RegionScene scene;
    private final MadeUpTown region;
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
     * Founds a region in a new directory, lives the year there, and closes it.
     *
     * @param reader gets a line for each event
     */
    public static StoryFigures live(Path directory, RegionPlan plan, Consumer<String> reader) throws IOException {
        Stopwatch duration = new Stopwatch();
        try (MadeUpTown region = new MadeUpTown(directory, plan.cast(), plan.inProcesses());
                DeliveredInvoices delivered = new DeliveredInvoices(region)) {
            Consumer<String> log = line -> reader.accept(
                    String.format(Locale.ROOT, "%5.0f s  %s  %s", duration.seconds(), region.today(), line));
            LocalDate first = LocalDate.of(region.today().getYear() + 1, plan.firstMonth(), 1);
            region.advance(Duration.between(region.now(), Town.startOf(first).plus(Duration.ofHours(9))));
            region.open(step -> {});
            log.accept(plan.cast().members().size() + " organisations run their nodes");
            HostedSupplier outsider = Deals.prepareParties(region, first.getYear());
            RegionScene scene = new RegionScene(
                    region,
                    plan,
                    Deals.of(plan, first),
                    outsider,
                    new ShadowBooks(),
                    new Refusals(),
                    ConcurrentHashMap.newKeySet(),
                    log);
            Lanes.forEach(scene.deals(), deal -> Deals.sign(scene, deal, first));
            log.accept(scene.deals().size() + " agreements are signed");

            AgreementYear year = new AgreementYear(scene, delivered);
            year.liveFrom(YearMonth.from(first));
            StoryFigures figures = year.reckon(first.getYear());
            figures.note("duration_s", duration.seconds());
            return figures;
        }
    }

    private void liveFrom(YearMonth first) {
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
                scene.log().accept("the contract was stopped, and silence has waited for that");
            }
        }
        settle();
    }

    private void work(MonthOfWork work, YearMonth month, int index) {
        region.finance()
                .become(
                        switch (month.getMonth()) {
                            case NOVEMBER -> Mood.AWAY;
                            case JANUARY -> Mood.LOSES_ANSWERS;
                            default -> Mood.WELL;
                        });
        Lanes.forEach(region.cast().ids(), id -> region.organisation(id).manager());
        withKill(month.getMonth() == Month.DECEMBER, work::state);
        withKill(month.getMonth() == Month.JANUARY, work::answer);
        Lanes.together(2, lane -> {
            if (lane == 0) {
                work.followUp();
            } else {
                care.live(month, index);
            }
        });
        scene.awaitErrands();
    }

    /** The kill comes when the first of all who work has finished a step. */
    private void withKill(boolean isKilling, Runnable work) {
        int before = stepsSoFar();
        Lanes.together(isKilling ? 2 : 1, lane -> {
            if (lane == 0) {
                work.run();
            } else {
                Patience.await("a first step", () -> stepsSoFar() > before);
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
                scene.log().accept("a client has given notice; the financial systems were away for a day");
            }
            case DECEMBER -> {
                badInputs.beyondTheMandate(month);
                Deals.transfer(scene, scene.deal(DealKind.MOVING), MadeUpTown.FOUNDATION);
                settle();
                badInputs.amendedMeanwhile(month);
                scene.log().accept("an agreement has another supplier, and one other terms");
            }
            case JANUARY -> badInputs.tooLate(month);
            case MARCH ->
                Lanes.forEach(
                        scene.deals().stream()
                                .filter(deal -> deal.kind == DealKind.LENDING && deal.number % AMENDED_EVERY == 0)
                                .toList(),
                        deal -> Deals.amend(scene, deal, RISE));
            default -> {}
        }
        region.finance().become(Mood.WELL);
        scene.awaitErrands();
    }

    /** Organisations that owe one another net that. Then all pay what is left, and note what they receive. */
    private void settle() {
        scene.awaitErrands();
        List<BooksDesk> desks = region.cast().ids().stream()
                .map(id -> new BooksDesk(region.organisation(id)))
                .toList();
        List<MadeUpOrganisation> lenders =
                plan.lenders().stream().map(region::organisation).toList();
        Lanes.together(
                lenders.size(),
                index -> lenders.subList(0, index).forEach(new BooksDesk(lenders.get(index))::proposeNetting));
        region.catchUp();
        Lanes.forEach(lenders, lender -> nettings.addAndGet(new BooksDesk(lender).signNettings()));
        region.catchUp();
        Lanes.forEach(desks, desk -> paymentFiles.addAndGet(desk.pay().size()));
        region.catchUp();
        Lanes.forEach(desks, BooksDesk::receive);
        scene.log().accept("all is netted and paid");
    }

    private StoryFigures reckon(int firstYear) throws IOException {
        region.catchUp();
        delivered.checkNew();
        Reckoning reckoning = new Reckoning(scene, delivered);
        reckoning.compareBooks(firstYear);
        StoryFigures figures = new StoryFigures();
        figures.note("organisations", plan.cast().members().size());
        figures.note("agreements", scene.deals().size());
        reckoning.countStatements(figures, plan.leastStatements());
        judgeInvoices(figures);
        figures.mustReach("nettings", nettings.get(), 1);
        figures.note("payment_files", paymentFiles.get());
        figures.note("outages_s", outages);
        List<BadInput> tried = scene.refusals().all();
        figures.note("bad_inputs", tried);
        figures.mustBeZero(
                "wrong_reasons",
                tried.stream().filter(input -> !input.isRight()).count());
        boolean rootsEqual = NodeReader.rootsEqual(scene.region());
        figures.judge("roots_equal", rootsEqual, rootsEqual);
        figures.note("blocks", region.ledger().head().height());
        scene.log().accept("the books are compared, and each invoice is checked");

        Map<String, Long> places = reckoning.searchPersonalData(care.mothers());
        figures.mustBeZero(
                "personal_data_found",
                places.values().stream().mapToLong(Long::longValue).sum());
        figures.note("personal_data_places", places);
        List<String> differences = scene.books().differences();
        figures.mustBeZero("books_differ_cents", scene.books().differingCents());
        figures.judge("differences", differences, differences.isEmpty());
        return figures;
    }

    private void judgeInvoices(StoryFigures figures) {
        List<ReadInvoice> documents = delivered.all();
        long creditNotes =
                documents.stream().filter(invoice -> invoice.net() < 0).count();
        List<List<String>> invalid = delivered.invalid();
        figures.mustReach("invoices", documents.size() - creditNotes, plan.leastInvoices());
        figures.mustReach("credit_notes", creditNotes, 1);
        figures.note(
                "billed_cents", documents.stream().mapToLong(ReadInvoice::net).sum());
        figures.mustBeZero("invalid_invoices", invalid.size());
        figures.note(
                "invoice_faults",
                invalid.stream().flatMap(List::stream).distinct().toList());
        figures.mustBeZero("number_gaps", DeliveredInvoices.numberGaps(documents));
        figures.mustBeZero("delivered_twice", delivered.deliveredTwice());
    }
}
