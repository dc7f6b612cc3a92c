package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkViews.ShownItem;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBatch;
import org.tallystick.model.Hash;

/**
 * One version of an agreement with its wording, from which work statements are built and against which they are validated.
 *
 * @param firstDay of the agreement as it stands now
 * @param lastDay the same, after any notice
 */
public record WorkBasis(
        Hash agreement, int version, AgreementTerms terms, Wording wording, LocalDate firstDay, LocalDate lastDay) {
    /** Builds work statements for the given timesheets, in as few batches as possible. */
    public List<WorkBatch> batches(YearMonth period, List<Timesheet> sheets) {
        return Timesheets.packed(sheets).stream()
                .map(dossier -> batch(period, dossier))
                .toList();
    }

    private WorkBatch batch(YearMonth period, Timesheets dossier) {
        Hash id = dossier.id();
        return new WorkBatch(
                dossier,
                dossier.sheets().stream()
                        .map(sheet -> entry(period, sheet, sheet.items(), id, Optional.empty()))
                        .toList());
    }

    /** Builds a batch for a milestone or a credit, with its remark. */
    WorkBatch batch(YearMonth period, List<WorkItem> items, String remark, Optional<Hash> credits) {
        Timesheet sheet = Timesheet.ofRemark(remark);
        Timesheets dossier = new Timesheets(List.of(sheet));
        return new WorkBatch(dossier, List.of(entry(period, sheet, items, dossier.id(), credits)));
    }

    WorkEntry entry(YearMonth period, Timesheet sheet, List<WorkItem> items, Hash dossier, Optional<Hash> credits) {
        Hash subject = sheet.worker().isEmpty() ? Hash.ZERO : subject(period, sheet.worker());
        return new WorkEntry(
                agreement, version, period, subject, items, sheet.commitment(), dossier, credits, List.of());
    }

    Hash subject(YearMonth period, String worker) {
        return wording.subject(agreement, period, WorkerNames.key(worker));
    }

    /** The first day of a period that lies within the agreement. */
    LocalDate startOf(YearMonth period) {
        return period.atDay(1).isBefore(firstDay) ? firstDay : period.atDay(1);
    }

    /** The last day of a period that lies within the agreement. */
    LocalDate endOf(YearMonth period) {
        LocalDate end = terms.cycle().endOf(period);
        return end.isAfter(lastDay) ? lastDay : end;
    }

    boolean isWithin(YearMonth period, LocalDate day) {
        return !day.isBefore(startOf(period)) && !day.isAfter(endOf(period));
    }

    long daysIn(YearMonth period) {
        return Math.max(0, ChronoUnit.DAYS.between(startOf(period), endOf(period)) + 1);
    }

    /** Returns the periods that have started, newest first. */
    List<YearMonth> periods(LocalDate today) {
        LocalDate last = today.isAfter(lastDay) ? lastDay : today;
        return Stream.iterate(
                        last,
                        day -> !day.isBefore(firstDay),
                        day -> terms.cycle().periodOf(day).atDay(1).minusDays(1))
                .map(terms.cycle()::periodOf)
                .toList();
    }

    Wording.Unit unitOf(int rate) {
        return wording.rates().get(rate).unit();
    }

    /** Adds display names to the items. */
    List<ShownItem> shown(List<PricedItem> items) {
        return items.stream().map(this::shown).toList();
    }

    private ShownItem shown(PricedItem priced) {
        int index = priced.item().index();
        return priced.item().kind() == ItemKind.MILESTONE
                ? new ShownItem(priced, wording.milestones().get(index), Optional.empty())
                : new ShownItem(priced, wording.rates().get(index).name(), Optional.of(unitOf(index)));
    }
}
