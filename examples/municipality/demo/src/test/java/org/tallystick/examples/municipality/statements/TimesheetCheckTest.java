package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.statements.HarnessWork.FEBRUARY;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.lines.Timesheet.TimeLine;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

class TimesheetCheckTest {
    private static final LocalDate TODAY = LocalDate.of(2027, 2, 20);
    private static final long HOUR = Timesheet.PARTS;

    private final WorkBasis basis =
            HarnessWork.unsigned(terms -> terms.rate(new RateName("Trainer", Wording.Unit.DAY), Decimal.of(600)));

    private static Timesheet sheet(String worker, TimeLine... lines) {
        return new Timesheet(Secrets.random(), worker, "", List.of(lines));
    }

    private static TimeLine on(int month, int day, int rate, long parts) {
        return new TimeLine(rate, Optional.of(LocalDate.of(2027, month, day)), parts);
    }

    private WorkEntry entryOf(Timesheet sheet, List<WorkItem> items) {
        return basis.entry(FEBRUARY, sheet, items, Hash.ZERO, Optional.empty());
    }

    private Optional<LineFault> faultOf(Timesheet sheet, WorkEntry entry) {
        return TimesheetCheck.faultOf(sheet, entry, basis, TODAY);
    }

    private Optional<LineFault> faultOf(Timesheet sheet) {
        return faultOf(sheet, entryOf(sheet, sheet.items()));
    }

    @Test
    void linesMustBeThoseOfTheCommitmentTheSubjectAndTheSums() {
        Timesheet anna = sheet("Anna", on(2, 1, 0, 8 * HOUR));
        WorkEntry entry = entryOf(anna, anna.items());
        assertThat(faultOf(anna, entry)).isEmpty();
        assertThat(faultOf(new Timesheet(anna.salt(), "Anna", "", List.of(on(2, 2, 0, 8 * HOUR))), entry))
                .contains(LineFault.CHANGED);
        assertThat(faultOf(anna, entryOf(anna, List.of(WorkItem.rate(1, 800))))).contains(LineFault.OTHER_SUMS);
        WorkEntry underAnotherSubject = new WorkEntry(
                entry.agreement(),
                1,
                FEBRUARY,
                Secrets.random(),
                entry.items(),
                entry.lines(),
                Hash.ZERO,
                Optional.empty(),
                List.of());
        assertThat(faultOf(anna, underAnotherSubject)).contains(LineFault.OTHER_SUBJECT);
    }

    @Test
    void daysMustLieInThePeriodAndBePossible() {
        assertThat(faultOf(sheet("Anna", on(1, 31, 0, HOUR)))).contains(LineFault.DAY_OUTSIDE);
        assertThat(faultOf(sheet("Anna", on(2, 21, 0, HOUR)))).contains(LineFault.DAY_OUTSIDE);
        assertThat(faultOf(sheet("Anna", on(2, 1, 0, 20 * HOUR), on(2, 1, 0, 5 * HOUR))))
                .contains(LineFault.IMPOSSIBLE_TIME);
        assertThat(faultOf(sheet("Anna", on(2, 1, 3, 2 * Timesheet.PARTS)))).contains(LineFault.IMPOSSIBLE_TIME);
        assertThat(faultOf(sheet("Anna", new TimeLine(0, Optional.empty(), 673 * HOUR))))
                .contains(LineFault.IMPOSSIBLE_TIME);
        assertThat(faultOf(sheet("Anna", on(2, 1, 2, 900 * Timesheet.PARTS)))).isEmpty();
    }

    @Test
    void aHostileNodesLinesAreBounded() {
        assertThat(List.of(
                        sheet("Anna", on(2, 1, 0, 9 * HOUR), on(2, 2, 0, -HOUR)),
                        sheet("Anna", on(2, 1, 0, Long.MAX_VALUE)),
                        sheet("Anna", on(2, 1, 4, HOUR)),
                        sheet("Anna", on(2, 1, -1, HOUR)),
                        sheet("Anna\u202e", on(2, 1, 0, HOUR)),
                        sheet("--", on(2, 1, 0, HOUR)),
                        sheet("A".repeat(81), on(2, 1, 0, HOUR))))
                .allSatisfy(sheet -> assertThat(faultOf(sheet)).contains(LineFault.MALFORMED));
    }

    @Test
    void aMilestoneHasNoWorkerAndACreditHasAReason() {
        Timesheet empty = Timesheet.ofRemark("");
        Timesheet anna = sheet("Anna", on(2, 1, 0, HOUR));
        List<WorkItem> report = List.of(WorkItem.milestone(0));
        assertThat(faultOf(empty, entryOf(empty, report))).isEmpty();
        assertThat(faultOf(anna, entryOf(anna, report))).contains(LineFault.MALFORMED);
        assertThat(faultOf(empty, basis.entry(FEBRUARY, empty, report, Hash.ZERO, Optional.of(Hash.ZERO))))
                .contains(LineFault.MALFORMED);
    }
}
