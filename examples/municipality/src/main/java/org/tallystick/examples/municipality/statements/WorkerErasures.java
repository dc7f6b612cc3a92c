package org.tallystick.examples.municipality.statements;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkOperations.EraseWorker;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.model.Hash;

/**
 * Erases this node's lines for one worker under one agreement, with four-eyes approval by budget holders. A dossier covers
 * several workers, so the others' lines are refiled first.
 */
record WorkerErasures(Organisation organisation, WorkRows rows) {
    static final String KIND = "erase-worker";

    private static final String OPEN_ORDERS =
            "select id from ledger_approvals_orders where office_scope = ? and kind = ?"
                    + " and state in ('PREPARED', 'APPROVED') and expires_at_ms > ?";

    OrderKind orderKind() {
        return Organisation.orderKind(KIND).notes(this::notes);
    }

    Draft prepare(EraseWorker operation, WriteRequest request) {
        Kit kit = organisation.kit();
        // Otherwise this order would re-file data that the other order erases.
        Operation.require(
                kit.lists()
                        .select(
                                OPEN_ORDERS,
                                row -> true,
                                organisation.id(),
                                KIND,
                                kit.now().toEpochMilli())
                        .isEmpty(),
                "ErasureWaits");
        Party party = organisation.party();
        WorkRow chosen = rows.get(party, operation.work());
        List<StatedWork> all = rows.ofAgreement(party, chosen.entry().agreement());
        List<StatedWork> theirs = ofSameWorker(chosen, all);
        requireSettled(theirs, all);

        List<Hash> commitments = theirs.stream()
                .filter(work -> !hasBorrowedLines(work.row()))
                .map(work -> work.entry().lines())
                .toList();
        Map<Hash, Version<Timesheets>> dossiers = new LinkedHashMap<>();
        commitments.forEach(lines -> holding(lines).forEach(found -> dossiers.put(found.id(), found)));
        List<Hash> ids = new ArrayList<>(dossiers.keySet());
        theirs.stream()
                .flatMap(WorkerErasures::notesOf)
                .filter(id -> organisation.dossiers().find(id, WorkNote.class).isPresent())
                .forEach(ids::add);
        Operation.require(!ids.isEmpty(), "NothingToDo");
        Timesheets.packed(others(dossiers, Set.copyOf(commitments))).forEach(rest -> request.file(Edit.create(rest)));
        return request.prepare(orderKind(), organisation.dossiers().erasure(ids));
    }

    /** The work statements for the same worker, and their credits. */
    private List<StatedWork> ofSameWorker(WorkRow chosen, List<StatedWork> all) {
        LineKinds lines = new LineKinds(organisation, rows);
        String worker = lines.sheetOf(chosen).map(Timesheet::worker).orElse("");
        Operation.require(!worker.isEmpty() && chosen.entry().cases().isEmpty(), "NothingToDo");
        WorkBasis basis = rows.basisOf(chosen.entry());
        Set<Hash> ids = all.stream()
                .filter(work ->
                        work.entry().subject().equals(basis.subject(work.entry().period(), worker)))
                .map(StatedWork::id)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(work -> ids.contains(work.id())
                        || work.entry().credits().filter(ids::contains).isPresent())
                .toList();
    }

    /** A supplier's node can sign a work statement that commits to lines which this node received from another supplier. */
    private boolean hasBorrowedLines(WorkRow work) {
        WorkEntry entry = work.entry();
        return new LineKinds(organisation, rows)
                .sheetOf(work)
                .map(Timesheet::worker)
                .filter(worker -> !worker.isEmpty()
                        && (entry.isCredit()
                                || !rows.basisOf(entry)
                                        .subject(entry.period(), worker)
                                        .equals(entry.subject())))
                .isPresent();
    }

    /** The client must also have had the opportunity to copy the other lines in the same dossiers. */
    private static void requireSettled(List<StatedWork> theirs, List<StatedWork> all) {
        Set<Hash> dossiers = theirs.stream().map(work -> work.entry().dossier()).collect(Collectors.toSet());
        boolean isOpen = theirs.stream()
                .map(work -> work.row().state())
                .anyMatch(state -> state.isOpen() || state == WorkState.ACCEPTED);
        boolean isUncopied = all.stream()
                .filter(work -> dossiers.contains(work.entry().dossier()))
                .anyMatch(work ->
                        work.row().state() == WorkState.PREPARED || work.row().state() == WorkState.APPROVED);
        Operation.require(!isOpen && !isUncopied, "LinesStillNeeded");
    }

    private static Stream<Hash> notesOf(StatedWork work) {
        return Stream.concat(Stream.of(work.id()), work.row().objection().flatMap(Objection::note).stream());
    }

    /** The remaining timesheets in the given dossiers, unless an earlier order has re-filed them. */
    private List<Timesheet> others(Map<Hash, Version<Timesheets>> dossiers, Set<Hash> erased) {
        return dossiers.values().stream()
                .flatMap(dossier -> dossier.value().sheets().stream())
                .distinct()
                .filter(sheet -> !erased.contains(sheet.commitment()) && isOnlyIn(dossiers.keySet(), sheet))
                .toList();
    }

    private boolean isOnlyIn(Collection<Hash> dossiers, Timesheet sheet) {
        return holding(sheet.commitment()).stream().allMatch(dossier -> dossiers.contains(dossier.id()));
    }

    /** Excludes dossiers with a pending erasure that can still be cancelled. */
    private List<Version<Timesheets>> holding(Hash commitment) {
        return organisation.dossiers().lookup(Timesheets.BY_COMMITMENT, commitment).stream()
                .filter(dossier -> organisation
                        .kit()
                        .query(new EntryOf(dossier.commitment()))
                        .filter(entry -> entry.pendingOrders().isEmpty())
                        .isPresent())
                .toList();
    }

    /** Shows the approver whose lines would be erased, as derived from the calls. */
    private List<Note> notes(Content order) {
        List<Hash> erased = order.erasures();
        NavigableMap<String, Long> counts = erased.stream()
                .flatMap(id -> organisation.dossiers().find(id, Timesheets.class).stream())
                .flatMap(dossier -> dossier.value().sheets().stream())
                .distinct()
                .filter(sheet -> !sheet.worker().isEmpty() && isOnlyIn(erased, sheet))
                .collect(Collectors.groupingBy(Timesheet::worker, TreeMap::new, Collectors.counting()));
        List<Note> notes = new ArrayList<>();
        counts.forEach((worker, count) -> notes.add(Note.warning("ErasesWorker", "worker", worker, "count", count)));
        notes.add(Note.of("WorkRemains"));
        return notes;
    }
}
