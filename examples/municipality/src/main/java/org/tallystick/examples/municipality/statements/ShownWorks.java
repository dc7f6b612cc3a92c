package org.tallystick.examples.municipality.statements;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkTrail;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.examples.municipality.statements.WorkViews.ShownWork;
import org.tallystick.examples.municipality.statements.WorkViews.WorkRemark;
import org.tallystick.examples.municipality.statements.WorkerWarnings.PlacedSheet;

/**
 * Builds the views of a period's work statements, with lines, notes, warnings and the caller's possible decisions.
 * Request-scoped.
 */
final class ShownWorks {
    private static final Logger LOG = LoggerFactory.getLogger(ShownWorks.class);

    private final Organisation organisation;
    private final WorkRows rows;
    private final WorkSigner signer;
    private final AgreementTerms terms;
    private final LineKinds lines;
    private final WorkNotes notes;
    private final Map<Party, List<PlacedSheet>> sheetsOfSuppliers = new HashMap<>();

    /** The given terms determine which mandates apply. */
    ShownWorks(Organisation organisation, WorkRows rows, WorkSigner signer, AgreementTerms terms) {
        this.organisation = organisation;
        this.rows = rows;
        this.signer = signer;
        this.terms = terms;
        this.lines = new LineKinds(organisation, rows);
        this.notes = new WorkNotes(organisation, rows);
    }

    /** All lines are read before any is compared with the others. */
    List<ShownWork> of(List<StatedWork> works) {
        List<Optional<LineFault>> faults =
                works.stream().map(work -> faultOf(work.row())).toList();
        return IntStream.range(0, works.size())
                .mapToObj(place -> shown(works.get(place), faults.get(place)))
                .toList();
    }

    /**
     * A dispute can be raised before this node has a copy. The node then reads the supplier's lines, as for an open work
     * statement.
     */
    private Optional<LineFault> faultOf(WorkRow work) {
        WorkTrail trail = work.trail();
        boolean isDisputedUnread = work.state() == WorkState.DISPUTED
                && trail.decider().isPresent()
                && trail.acknowledged().isEmpty();
        boolean needsCheck = work.state().isOpen() || isDisputedUnread;
        try {
            return needsCheck ? lines.faultOf(work) : Optional.empty();
        } catch (RuntimeException e) { // one failure must not hide other statements, which may soon be tacitly accepted
            LOG.warn(
                    "cannot check the lines of {}: {}",
                    work.supplier().name(),
                    e.getClass().getName());
            return Optional.of(LineFault.UNREACHABLE);
        }
    }

    private ShownWork shown(StatedWork work, Optional<LineFault> fault) {
        WorkRow row = work.row();
        WorkBasis basis = rows.basisOf(work.entry());
        Optional<Timesheet> sheet = fault.isEmpty() ? lines.sheetOf(row) : Optional.empty();
        List<WorkDecision> decisions = signer.decisions(row, terms).stream()
                .filter(decision ->
                        fault.isEmpty() || decision == WorkDecision.WITHDRAW || decision == WorkDecision.DISPUTE)
                .toList();
        return new ShownWork(
                work.id(),
                row,
                basis.shown(row.priced()),
                sheet,
                fault.filter(found -> row.state().isOpen()),
                sheet.map(found -> warnings(row, found, basis)).orElse(List.of()),
                names(row),
                notes.ofDispute(row),
                notes.ofCreditRequest(work),
                rows.silenceAt(row),
                decisions,
                signer.bar(row, terms));
    }

    private List<WorkRemark> warnings(WorkRow row, Timesheet sheet, WorkBasis basis) {
        WorkEntry entry = row.entry();
        if (!row.state().isOpen()
                || !TimesheetCheck.hasWorker(entry)
                || !entry.cases().isEmpty()) {
            return List.of();
        }
        List<PlacedSheet> others = sheetsOfSuppliers.computeIfAbsent(
                row.supplier(),
                supplier -> new SheetsOfMonths(rows, lines::sheetOf)
                        .around(signer.party(), supplier, basis, entry.period()));
        return WorkerWarnings.of(new PlacedSheet(sheet, basis, entry.period()), others);
    }

    /** Staff see their colleagues' names, but never names from another party. */
    private Map<String, String> names(WorkRow row) {
        Map<String, String> names = new TreeMap<>();
        WorkTrail trail = row.trail();
        if (!signer.party().isOutside()) {
            // Another party can enrol a key under the pseudonym of a colleague.
            List<Optional<Signoff>> own = signer.party().equals(row.supplier())
                    ? List.of(Optional.of(trail.preparer()), trail.approver())
                    : List.of(trail.decider());
            own.stream()
                    .flatMap(Optional::stream)
                    .flatMap(signoff -> organisation.dossiers().find(signoff.person(), StaffName.class).stream())
                    .forEach(name -> names.put(name.id().toHex(), name.value().name()));
        }
        return names;
    }
}
