package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.LineKind;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkerWarnings.PlacedSheet;
import org.tallystick.model.Hash;

/** The line kind for {@link Timesheet}s. */
final class TimesheetLines implements LineKind {
    private final Organisation organisation;
    private final WorkRows rows;

    // Timesheets cached by commitment, from this node's dossiers and from suppliers' dossiers.
    private final Map<Hash, Timesheet> own = new HashMap<>();
    private final Map<Hash, Timesheet> received = new HashMap<>();

    private final Map<Comparison, List<PlacedSheet>> elsewhere = new HashMap<>();

    /** A cache key. It has the number of received sheets, since each further one may belong to the comparison. */
    private record Comparison(Hash agreement, Party supplier, YearMonth period, int receivedSheets) {}

    TimesheetLines(Organisation organisation, WorkRows rows) {
        this.organisation = organisation;
        this.rows = rows;
    }

    @Override
    public boolean covers(WorkRow work) {
        return true;
    }

    @Override
    public Optional<LineFault> faultOf(WorkRow work) {
        WorkEntry entry = work.entry();
        if (sheetOf(work).isEmpty()) {
            Dossiers sender =
                    isHost(work) ? organisation.dossiers() : organisation.kit().dossiersOf(work.host());
            Optional<Version<Timesheets>> sent = sender.find(entry.dossier(), Timesheets.class);
            sent.ifPresent(dossier -> remember(dossier, received));
            if (!received.containsKey(entry.lines())) {
                return Optional.of(sent.isPresent() ? LineFault.CHANGED : LineFault.MISSING);
            }
        }
        LocalDate prepared = Town.day(work.trail().preparer().at());
        Timesheet sheet = sheetOf(work).orElseThrow();
        WorkBasis basis = rows.basisOf(entry);
        return TimesheetCheck.faultOf(sheet, entry, basis, prepared).or(() -> faultOfTotal(work, sheet, basis));
    }

    /**
     * Adds the worker's time under the other agreements that this node can see. Acknowledged lines have passed this check, and
     * a later work statement must not block them.
     */
    private Optional<LineFault> faultOfTotal(WorkRow work, Timesheet sheet, WorkBasis basis) {
        WorkEntry entry = work.entry();
        if (!TimesheetCheck.hasWorker(entry) || work.trail().acknowledged().isPresent()) {
            return Optional.empty();
        }
        Party viewer = isHost(work) ? work.supplier() : work.client();
        List<PlacedSheet> others = elsewhere.computeIfAbsent(
                new Comparison(entry.agreement(), work.supplier(), entry.period(), received.size()),
                absent -> new SheetsOfMonths(rows, this::sheetOf)
                        .elsewhere(viewer, work.supplier(), basis, entry.period()));
        return Optional.of(LineFault.IMPOSSIBLE_TIME)
                .filter(fault -> WorkerWarnings.isImpossible(new PlacedSheet(sheet, basis, entry.period()), others));
    }

    @Override
    public List<Edit<?>> copiesOf(List<WorkRow> works) {
        List<Timesheet> lacking = works.stream()
                .map(work -> work.entry().lines())
                .filter(commitment -> !own.containsKey(commitment))
                .map(received::get)
                .toList();
        return Timesheets.packed(lacking).stream().<Edit<?>>map(Edit::create).toList();
    }

    @Override
    public Optional<Timesheet> sheetOf(WorkRow work) {
        Hash commitment = work.entry().lines();
        if (!isKnown(commitment) && isHost(work)) {
            organisation
                    .dossiers()
                    .find(work.entry().dossier(), Timesheets.class)
                    .ifPresent(dossier -> remember(dossier, own));
        }
        if (!isKnown(commitment)) {
            organisation.dossiers().lookup(Timesheets.BY_COMMITMENT, commitment).forEach(copy -> remember(copy, own));
        }
        return Optional.ofNullable(own.getOrDefault(commitment, received.get(commitment)));
    }

    private boolean isKnown(Hash commitment) {
        return own.containsKey(commitment) || received.containsKey(commitment);
    }

    private boolean isHost(WorkRow work) {
        return work.host().equals(organisation.id());
    }

    private static void remember(Version<Timesheets> dossier, Map<Hash, Timesheet> known) {
        dossier.value().sheets().forEach(sheet -> known.put(sheet.commitment(), sheet));
    }
}
