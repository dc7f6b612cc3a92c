package org.tallystick.examples.municipality.care;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.RetainedShifts.Shift;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.Hash;

/**
 * Checks a carer's visits against her visits in all cases of the organisation: open, closed, billed, handed over and erased.
 * Thread-safe; methods block.
 */
final class CarerSchedule {
    /** Thirteen hours, which leaves the eleven hours of daily rest of the Working Hours Act. */
    private static final int MAX_QUARTERS_PER_DAY = 52;

    private static final int QUARTERS_PER_DAY = 96;
    private static final long QUARTERS_PER_WEEK = 7L * QUARTERS_PER_DAY;

    private final Kit kit;
    private final CareCases cases;

    /** The carers for whom a request is between its check and its filing. */
    private final Set<Hash> lockedCarers = ConcurrentHashMap.newKeySet();

    CarerSchedule(Kit kit, CareCases cases) {
        this.kit = kit;
        this.cases = cases;
    }

    /** Returns the index values under which a dossier with these shifts is found: one for each carer and week. */
    static List<String> weeksOf(List<Shift> shifts) {
        return weeksOf(shifts, 0);
    }

    private static List<String> weeksOf(List<Shift> shifts, int marginQuarters) {
        return shifts.stream()
                .flatMap(shift -> LongStream.rangeClosed(
                                (shift.first() - marginQuarters) / QUARTERS_PER_WEEK,
                                (shift.first() + shift.quarters() + marginQuarters) / QUARTERS_PER_WEEK)
                        .mapToObj(week -> shift.carer().toHex() + " " + week))
                .distinct()
                .toList();
    }

    /**
     * Checks the lines that a change adds, and runs the filing before another request can check the same carers.
     *
     * @throws LedgerBusyException while another request files a visit of one of the carers; clients retry
     */
    StoredCase whileChecked(StoredCase kept, CareCase next, Supplier<StoredCase> filing) {
        List<VisitLine> added = next.log().claims().stream()
                .filter(line -> kept.now().log().find(line.id()).isEmpty())
                .toList();
        Set<Hash> locked = new HashSet<>();
        try {
            for (Hash carer :
                    added.stream().map(VisitLine::carer).distinct().sorted().toList()) {
                if (!lockedCarers.add(carer)) {
                    throw new LedgerBusyException("another visit of this carer is being filed");
                }
                locked.add(carer);
            }
            List<Shift> elsewhere = shiftsAround(added, kept.id());
            added.forEach(line -> requireAvailable(line, next.log(), elsewhere));
            return filing.get();
        } finally {
            lockedCarers.removeAll(locked);
        }
    }

    /** Returns the shifts in other cases that may lie within a day of the lines. */
    private List<Shift> shiftsAround(List<VisitLine> lines, Hash ownCase) {
        List<Shift> shifts = new ArrayList<>();
        for (String week : weeksOf(Shift.allOf(lines), QUARTERS_PER_DAY)) {
            cases.with(CareCase.BY_CARER_WEEK, week).stream()
                    .filter(other -> !other.id().equals(ownCase))
                    .forEach(
                            other -> shifts.addAll(Shift.allOf(other.now().log().claims())));
            kit.dossiers().lookup(RetainedShifts.BY_CARER_WEEK, week).stream()
                    .map(Version::value)
                    .filter(retained -> kit.dossiers()
                            .find(retained.careCase(), CareCase.class)
                            .isEmpty())
                    .forEach(retained -> shifts.addAll(retained.shifts()));
        }
        return shifts;
    }

    /** A correction is not compared with the lines that it would replace. */
    private static void requireAvailable(VisitLine line, VisitLog log, List<Shift> elsewhere) {
        NavigableSet<Long> worked = quartersOf(line.carer(), elsewhere);
        Shift shift = Shift.of(line);
        Operation.require(shift.numbers().noneMatch(worked::contains), "CarerElsewhere");
        List<VisitLine> here = log.claims().stream()
                .filter(other -> other.equals(line) || !other.visit().equals(line.visit()))
                .toList();
        worked.addAll(quartersOf(line.carer(), Shift.allOf(here)));
        Operation.require(
                LongStream.range(shift.first() - QUARTERS_PER_DAY + 1, shift.first() + shift.quarters())
                        .allMatch(from ->
                                worked.subSet(from, from + QUARTERS_PER_DAY).size() <= MAX_QUARTERS_PER_DAY),
                "CarerDayTooLong");
    }

    private static NavigableSet<Long> quartersOf(Hash carer, List<Shift> shifts) {
        return shifts.stream()
                .filter(shift -> shift.carer().equals(carer))
                .flatMap(shift -> shift.numbers().boxed())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Keeps the carers' working times of a case that is about to be erased. They count only once the case is gone. */
    void retainShiftsOf(StoredCase kept, Clerk clerk) {
        RetainedShifts retained =
                new RetainedShifts(kept.id(), Shift.allOf(kept.now().log().claims()));
        Hash id = kit.secret("retained shifts " + kept.id().toHex());
        Optional<Version<RetainedShifts>> earlier = kit.dossiers().find(id, RetainedShifts.class);
        if (!earlier.map(version -> version.value().shifts()).orElse(List.of()).equals(retained.shifts())) {
            clerk.file(earlier.map(version -> version.revise(retained)).orElseGet(() -> Edit.create(id, retained)));
        }
    }
}
