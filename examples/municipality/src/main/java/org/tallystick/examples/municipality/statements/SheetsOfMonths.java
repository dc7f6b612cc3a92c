package org.tallystick.examples.municipality.statements;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.examples.municipality.statements.WorkerWarnings.PlacedSheet;

/** Collects the lines that {@link WorkerWarnings} compares a work statement with. Queries no other node. */
record SheetsOfMonths(WorkRows rows, Function<WorkRow, Optional<Timesheet>> sheetOf) {
    private static final String AROUND = "supplier_name = ? and " + WorkRows.VISIBLE
            + " and entry_credits is null and entry_period >= ? and entry_period <= ?"
            + " and (entry_period >= ? or entry_period = ?) and entry_agreement <> ?";

    /** Returns a supplier's effective work statements that are visible to a party and may overlap this period. */
    List<PlacedSheet> around(Party party, Party supplier, WorkBasis basis, YearMonth period) {
        return around("", party, supplier, basis, period);
    }

    /** The same, without the work statements of this agreement. */
    List<PlacedSheet> elsewhere(Party party, Party supplier, WorkBasis basis, YearMonth period) {
        return around(basis.agreement().toHex(), party, supplier, basis, period);
    }

    private List<PlacedSheet> around(String omitted, Party party, Party supplier, WorkBasis basis, YearMonth period) {
        String quarter = Cycle.QUARTER.periodOf(period.atDay(1)).toString();
        String last = YearMonth.from(basis.terms().cycle().endOf(period)).toString();
        List<PlacedSheet> found = new ArrayList<>();
        Map<TermsId, WorkBasis> bases = new HashMap<>();
        for (StatedWork work : rows.where(
                AROUND,
                supplier.name(),
                party.name(),
                party.name(),
                quarter,
                last,
                period.toString(),
                quarter,
                omitted)) {
            WorkEntry entry = work.entry();
            if (WorkDrafts.occupiesSlot(work.row())
                    && TimesheetCheck.hasWorker(entry)
                    && entry.cases().isEmpty()) {
                WorkBasis its = bases.computeIfAbsent(
                        new TermsId(entry.agreement(), entry.version()), id -> rows.basisOf(entry));
                if (!its.terms().cycle().endOf(entry.period()).isBefore(period.atDay(1))) {
                    sheetOf.apply(work.row())
                            .filter(sheet -> TimesheetCheck.isWellFormed(sheet, entry, its))
                            .ifPresent(sheet -> found.add(new PlacedSheet(sheet, its, entry.period())));
                }
            }
        }
        return found;
    }
}
