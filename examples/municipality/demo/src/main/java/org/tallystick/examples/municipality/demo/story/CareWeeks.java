package org.tallystick.examples.municipality.demo.story;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareStep;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.Mother;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.demo.CareDesk.CareWeek;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.model.Hash;

/**
 * Simulates a year of maternity care. Each month one care organisation closes some cases and bills them together. Not
 * thread-safe.
 */
final class CareWeeks {
    private static final int CARERS = 2;
    private static final int DAYS_BETWEEN_BIRTHS = 9;
    private static final int EXTRA_QUARTERS = 8;
    private static final long HUNDREDTHS_A_QUARTER = 25;

    private final RegionScene scene;
    private final List<Mother> mothers = new ArrayList<>();

    CareWeeks(RegionScene scene) {
        this.scene = scene;
    }

    /** Runs the cases for a past month, through to the insurer's acceptance. */
    void runMonth(YearMonth month, int index) {
        List<Deal> deals = scene.deals().stream()
                .filter(deal -> deal.kind == DealKind.CARE)
                .toList();
        Deal deal = deals.get(index % deals.size());
        CareDesk desk = new CareDesk(scene.supplierOf(deal));
        int first = mothers.size();
        int count = scene.plan().careWeeks();
        for (int week = 0; week < count; week++) {
            LocalDate born = month.atDay(1 + DAYS_BETWEEN_BIRTHS * (week / CARERS));
            mothers.add(CareDesk.mother(first + week, DemoTopology.INSURER, born));
        }
        ConcurrentUsers.runAll(count, week -> week(desk, first + week, week % CARERS));
        long quarters = IntStream.range(first, first + count)
                .flatMap(number -> quartersOf(number).stream().mapToInt(Integer::intValue))
                .sum();
        bill(desk, deal, quarters);
    }

    /** The first mother needs the midwife's extra hours. The others send the carer home early on the last day. */
    private static List<Integer> quartersOf(int number) {
        List<Integer> quarters = new ArrayList<>(CareDesk.FULL_WEEK);
        int last = quarters.size() - 1;
        quarters.set(last, quarters.get(last) + (number == 0 ? EXTRA_QUARTERS : -(number % 11)));
        return quarters;
    }

    private void week(CareDesk desk, int number, int carer) {
        Mother mother = mothers.get(number);
        if (number > 0) {
            desk.week(mother, carer, quartersOf(number));
            return;
        }
        CareWeek week = desk.startWeek(mother, carer);
        List<CareStep> steps = desk.visits(carer, mother.due(), quartersOf(number));
        List<CareStep> lastVisit = steps.subList(steps.size() - 1, steps.size());
        desk.change(desk.office(), week, steps.subList(0, steps.size() - 1));
        scene.rejections()
                .expect(
                        "AboveIndication",
                        "log more hours than are indicated",
                        () -> desk.change(desk.office(), week, lastVisit));
        twoOverlappingCarers(desk, week, (EnterVisit) steps.get(1));
        desk.giveExtra(week, EXTRA_QUARTERS);
        desk.change(desk.office(), week, lastVisit);
        desk.answer(week, /* isAccepted= */ true);
        desk.close(week);
    }

    private void twoOverlappingCarers(CareDesk desk, CareWeek week, EnterVisit visit) {
        List<Hash> both = List.of(CareDesk.personOf(desk.carer(0)), CareDesk.personOf(desk.carer(1)));
        List<CareStep> steps = List.of(
                new CareStep.SetCareTeam(new CareTeam(both, desk.team(0).midwife())),
                new EnterVisit(Secrets.random(), Optional.empty(), Optional.of(both.get(1)), visit.start(), 4));
        scene.rejections().expect("TwoCarers", "log two carers at once", () -> desk.change(desk.office(), week, steps));
    }

    /** Care is billed in the month in which its cases are ready. */
    private void bill(CareDesk desk, Deal deal, long quarters) {
        YearMonth period = YearMonth.from(scene.region().today());
        long cents = deal.centsOf(0, quarters * HUNDREDTHS_A_QUARTER, period.getYear());
        List<DeskStatement> bill =
                List.of(scene.stated(desk.prepareBill(deal.id()).orElseThrow(), cents));
        scene.books()
                .compare("the period of a bill for care", period, bill.get(0).period());
        scene.approve(deal, bill);
        scene.clientOf(deal).catchUpWith(scene.supplierOf(deal));
        scene.accept(deal, bill);
    }

    /** Returns all mothers who received care. */
    List<Mother> mothers() {
        return List.copyOf(mothers);
    }
}
