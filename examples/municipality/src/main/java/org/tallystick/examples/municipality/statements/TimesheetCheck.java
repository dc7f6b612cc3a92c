package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.Timesheet;

/** Validates lines against their work statement. Runs on both parties' nodes, and treats both inputs as untrusted. */
final class TimesheetCheck {
    /** One million units, the contract's limit per item. */
    static final long MAX_PARTS = 1_000_000 * Timesheet.PARTS;

    private TimesheetCheck() {}

    /** {@code day} is the date on which the work statement was prepared. */
    static Optional<LineFault> faultOf(Timesheet sheet, WorkEntry entry, WorkBasis basis, LocalDate day) {
        if (!sheet.commitment().equals(entry.lines())) {
            return Optional.of(LineFault.CHANGED);
        } else if (!isWellFormed(sheet, entry, basis)) {
            return Optional.of(LineFault.MALFORMED);
        } else if (!hasWorker(entry)) {
            return Optional.empty();
        } else if (!basis.subject(entry.period(), sheet.worker()).equals(entry.subject())) {
            return Optional.of(LineFault.OTHER_SUBJECT);
        } else if (!sheet.items().equals(entry.items())) {
            return Optional.of(LineFault.OTHER_SUMS);
        }
        boolean hasDayOutside = sheet.lines().stream()
                .flatMap(line -> line.day().stream())
                .anyMatch(worked -> !basis.isWithin(entry.period(), worked) || worked.isAfter(day));
        if (hasDayOutside) {
            return Optional.of(LineFault.DAY_OUTSIDE);
        }
        return WorkedTime.of(sheet, basis).isPossibleIn(basis.daysIn(entry.period()))
                ? Optional.empty()
                : Optional.of(LineFault.IMPOSSIBLE_TIME);
    }

    /** Whether it is neither a credit nor a milestone. */
    static boolean hasWorker(WorkEntry entry) {
        return !entry.isCredit() && entry.items().stream().allMatch(item -> item.kind() == ItemKind.RATE);
    }

    static boolean isWellFormed(Timesheet sheet, WorkEntry entry, WorkBasis basis) {
        if (!isClean(sheet.remark(), Timesheet.MAX_REMARK) || !entry.cases().isEmpty()) {
            return false;
        } else if (!hasWorker(entry)) {
            boolean hasReason = !entry.isCredit() || !sheet.remark().isEmpty();
            return hasReason && sheet.worker().isEmpty() && sheet.lines().isEmpty();
        }
        int rates = basis.terms().rates().size();
        return isClean(sheet.worker(), WorkerNames.MAX_LENGTH)
                && !WorkerNames.key(sheet.worker()).isEmpty()
                && sheet.lines().size() <= Timesheet.MAX_LINES
                && sheet.lines().stream().allMatch(line -> line.rate() >= 0 && line.rate() < rates)
                && sheet.lines().stream().allMatch(line -> line.parts() > 0 && line.parts() <= MAX_PARTS);
    }

    private static boolean isClean(String text, int maxLength) {
        return text.length() <= maxLength && TypedText.clean(text).equals(text);
    }
}
