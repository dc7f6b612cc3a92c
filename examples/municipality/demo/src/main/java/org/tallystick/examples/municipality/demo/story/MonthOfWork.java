package org.tallystick.examples.municipality.demo.story;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.examples.municipality.statements.WorkOperations.TypedLine;

/**
 * One month's work statements for all agreements with workers. All suppliers perform each step concurrently, as do all clients,
 * so their transactions share blocks.
 */
final class MonthOfWork {
    private static final long CORRECTION = 400;
    private static final long CREDITED = 250;
    private static final int CREDIT_EVERY = 13;

    private final RegionScene scene;
    private final YearMonth month;
    private final int index;
    private final List<Deal> working;
    private final Map<Deal, List<DeskStatement>> stated = new ConcurrentHashMap<>();

    /** @param index the zero-based index of the month in the year */
    MonthOfWork(RegionScene scene, YearMonth month, int index) {
        this.scene = scene;
        this.month = month;
        this.index = index;
        this.working = scene.deals().stream().filter(this::hasPeriodEnded).toList();
    }

    private boolean hasPeriodEnded(Deal deal) {
        boolean isEnd = deal.kind != DealKind.QUARTERLY || month.getMonthValue() % 3 == 0;
        return isEnd && !deal.workers.isEmpty() && !month.atDay(1).isAfter(deal.lastDay);
    }

    /** Team leads prepare, and managers approve. */
    void state() {
        ConcurrentUsers.forEach(working, deal -> {
            stated.put(deal, prepare(deal, deal.workers, 0));
            scene.approve(deal, stated.get(deal));
        });
        scene.region().catchUp();
    }

    private YearMonth periodOf(Deal deal) {
        return deal.kind == DealKind.QUARTERLY ? month.minusMonths(2) : month;
    }

    /** Hundredths of an hour at each rate. Every third worker has both rates. */
    private List<Long> hoursOf(Deal deal, String worker, long less) {
        Random random = new Random(31L * worker.hashCode() + index);
        long first = 2_000 + random.nextInt(11_000) - less;
        return deal.workers.indexOf(worker) % 3 == 0 ? List.of(first, 25L + random.nextInt(2_000)) : List.of(first);
    }

    private List<DeskStatement> prepare(Deal deal, List<String> workers, long less) {
        List<TypedLine> rows = new ArrayList<>();
        Map<String, Long> cents = new HashMap<>();
        for (String worker : workers) {
            List<Long> hours = hoursOf(deal, worker, less);
            for (int rate = 0; rate < hours.size(); rate++) {
                rows.add(WorkDesk.total(worker, Deal.RATES.get(rate), hours.get(rate)));
                cents.merge(worker, deal.centsOf(rate, hours.get(rate), month.getYear()), Long::sum);
            }
        }
        AtomicReference<List<DeskStatement>> prepared = new AtomicReference<>();
        scene.retry(() -> prepared.set(WorkDesk.prepare(scene.preparerOf(deal), deal.basis, periodOf(deal), rows)));
        return prepared.get().stream()
                .sorted(Comparator.comparing(work -> deal.workers.indexOf(work.worker())))
                .map(work -> scene.stated(work, cents.get(work.worker())))
                .toList();
    }

    /** The clients accept, dispute or do not respond. */
    void respond() {
        Map<Deal, Boolean> disputes = disputes();
        ConcurrentUsers.forEach(working, deal -> respond(deal, disputes.containsKey(deal)));
    }

    /** Once that is billed, the suppliers correct, withdraw and credit, and the clients respond again. */
    void followUp() {
        Map<Deal, Boolean> disputes = disputes();
        scene.awaitDueCalls();
        ConcurrentUsers.forEach(working, deal -> {
            if (disputes.containsKey(deal)) {
                settleDispute(deal, disputes.get(deal));
            } else if (deal.kind == DealKind.LENDING && (deal.number + index) % CREDIT_EVERY == 0) {
                credit(deal);
            }
        });
        scene.awaitDueCalls();
    }

    /** This month's share of the year's disputes, and whether each is corrected. */
    private Map<Deal, Boolean> disputes() {
        RegionPlan plan = scene.plan();
        List<Deal> candidates = working.stream()
                .filter(deal -> Set.of(DealKind.LENDING, DealKind.MOVING).contains(deal.kind))
                .toList();
        int end = plan.disputes() * (index + 1) / plan.months();
        Map<Deal, Boolean> disputes = new HashMap<>();
        for (int turn = plan.disputes() * index / plan.months(); turn < end; turn++) {
            disputes.put(candidates.get((turn + 1) % candidates.size()), turn % 2 == 0);
        }
        return disputes;
    }

    private void respond(Deal deal, boolean isDisputed) {
        List<DeskStatement> works = stated.get(deal);
        if (deal.kind == DealKind.SILENT) {
            WorkDesk.awaitBeyond(scene.preparerOf(deal), works, WorkState.APPROVED);
            scene.bill(deal, month, RegionScene.centsOf(works));
            return;
        }
        if (isDisputed) {
            String words = works.get(0).worker() + " was een middag afwezig.";
            scene.retry(() -> WorkDesk.dispute(
                    scene.clientOf(deal).manager(), works.subList(0, 1), DisputeGround.QUANTITY, words));
        }
        scene.accept(deal, works.subList(isDisputed ? 1 : 0, works.size()));
    }

    private void settleDispute(Deal deal, boolean isCorrected) {
        DeskStatement disputed = stated.get(deal).get(0);
        if (isCorrected) {
            List<DeskStatement> correction = prepare(deal, List.of(disputed.worker()), CORRECTION);
            scene.approve(deal, correction);
            scene.clientOf(deal).catchUpWith(scene.supplierOf(deal));
            scene.accept(deal, correction);
        } else {
            scene.retry(() -> WorkDesk.withdraw(scene.preparerOf(deal), List.of(disputed)));
        }
    }

    /** The second worker has a single rate and was overbilled by two and a half hours. */
    private void credit(Deal deal) {
        long cents = deal.centsOf(0, CREDITED, month.getYear());
        DeskStatement billed = stated.get(deal).get(1);
        List<DeskStatement> credit = List.of(scene.stated(
                WorkDesk.credit(scene.preparerOf(deal), billed, "Verlof van " + billed.worker(), "2,5")
                        .get(0),
                cents));
        scene.approve(deal, credit);
        scene.clientOf(deal).catchUpWith(scene.supplierOf(deal));
        WorkDesk.accept(scene.clientOf(deal).manager(), credit);
        scene.bill(deal, month, -cents);
    }

    /** Returns an agreement's work statements, in worker order. */
    List<DeskStatement> statedUnder(Deal deal) {
        return stated.get(deal);
    }
}
