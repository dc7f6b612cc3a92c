package org.tallystick.examples.municipality.statements;

import java.util.List;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkOperations.DecideStatements;
import org.tallystick.examples.municipality.statements.WorkOperations.PrepareStatements;
import org.tallystick.model.Hash;

/** Relays signed decisions on work statements after this node has validated the lines. */
record WorkRelay(Organisation organisation, WorkRows rows) {
    List<Hash> prepare(PrepareStatements operation, WriteRequest request) {
        Party party = signerOf(operation.signed(), PrepareWork.class, request);
        List<WorkEntry> entries = operation.signed().statement().entries();
        List<Timesheet> sheets = operation.lines().sheets();
        Operation.require(!entries.isEmpty() && entries.size() == sheets.size(), "WrongItems");
        WorkEntry first = entries.get(0);
        WorkBasis basis = basisFor(party, first);
        Hash dossier = operation.lines().id();
        for (int i = 0; i < entries.size(); i++) {
            WorkEntry entry = entries.get(i);
            Operation.require(
                    entry.agreement().equals(first.agreement()) && entry.version() == first.version(), "WrongItems");
            Operation.require(entry.isCredit() == first.isCredit(), "WrongItems");
            if (!entry.dossier().equals(dossier)) {
                throw LineFault.CHANGED.rejection();
            }
            if (!entry.isCredit()) {
                WorkDrafts.requireOpenPeriod(basis, entry.period(), organisation.today());
            }
            TimesheetCheck.faultOf(sheets.get(i), entry, basis, organisation.today())
                    .ifPresent(fault -> {
                        throw fault.rejection();
                    });
            Operation.require(rows.find(entry.id()).isEmpty(), "StatedTwice");
        }
        Edit<Timesheets> edit = Edit.create(dossier, operation.lines());
        request.file(
                party.isOutside()
                        ? edit
                        : edit.sharedWith(basis.terms().client().name()),
                new PrepareWork(operation.signed()));
        return entries.stream().map(WorkEntry::id).toList();
    }

    private WorkBasis basisFor(Party party, WorkEntry entry) {
        if (entry.isCredit()) {
            WorkRow billed = rows.get(party, entry.credits().orElseThrow());
            Operation.require(billed.supplier().equals(party), "NotTheSupplier");
            return rows.basisOf(billed.entry());
        }
        WorkBasis basis = rows.basisForSupplier(party, entry.agreement());
        Operation.require(entry.version() == basis.version(), "TermsAmended", "version", basis.version());
        return basis;
    }

    Void decide(DecideStatements operation, WriteRequest request) {
        Party party = signerOf(operation.signed(), DecideWork.class, request);
        WorkVerdict verdict = operation.signed().statement();
        List<WorkRow> works =
                verdict.works().stream().map(id -> rows.get(party, id)).toList();
        Operation.require(!works.isEmpty(), "NothingChosen");
        boolean isOfSupplier =
                verdict.decision() == WorkDecision.APPROVE || verdict.decision() == WorkDecision.WITHDRAW;
        for (WorkRow work : works) {
            Operation.require(party.equals(isOfSupplier ? work.supplier() : work.client()), "NotAllowed");
        }
        DecideWork call = new DecideWork(operation.signed());
        LineKinds lines = new LineKinds(organisation, rows);
        switch (verdict.decision()) {
            case APPROVE -> {
                requireLines(works, lines);
                request.call(call);
            }
            case ACCEPT -> {
                requireLines(works, lines);
                lines.copyAndCall(
                        works.stream().filter(work -> work.state().isOpen()).toList(), request, call);
            }
            case DISPUTE -> dispute(works, operation, request);
            default -> request.call(call);
        }
        return null;
    }

    /** If a work statement is no longer open, the contract reports the reason. */
    private static void requireLines(List<WorkRow> works, LineKinds lines) {
        works.stream()
                .filter(work -> work.state().isOpen())
                .flatMap(work -> lines.faultOf(work).stream())
                .findFirst()
                .ifPresent(fault -> {
                    throw fault.rejection();
                });
    }

    /** A dispute does not depend on the supplier's node. */
    private void dispute(List<WorkRow> works, DecideStatements operation, WriteRequest request) {
        Objection objection =
                operation.signed().statement().objection().orElseThrow(() -> Operation.rejection("WrongVerdict"));
        Operation.require(objection.note().equals(operation.note().map(WorkNote::commitment)), "WrongVerdict");
        Operation.require(
                operation.note().isPresent() || objection.ground() != DisputeGround.OTHER, "DisputeNeedsWords");
        DecideWork call = new DecideWork(operation.signed());
        if (operation.note().isEmpty()) {
            request.call(call);
            return;
        }
        WorkNote note = operation.note().orElseThrow();
        Operation.require(
                !TypedText.clean(note.text()).isEmpty() && note.text().length() <= WorkNote.MAX_LENGTH,
                "BadText",
                "max",
                WorkNote.MAX_LENGTH);
        WorkEntry first = works.get(0).entry();
        Operation.require(
                works.stream()
                        .allMatch(work -> work.supplier().equals(works.get(0).supplier())
                                && work.entry().agreement().equals(first.agreement())),
                "WrongVerdict");
        request.file(new WorkNotes(organisation, rows).forSupplier(note.commitment(), note, works.get(0)), call);
    }

    /** Returns the caller's party, provided the caller is the signer. */
    private Party signerOf(Signed<?> signed, Class<? extends Call<?>> call, Request request) {
        Kit kit = organisation.kit();
        Party party = organisation.partyOf(request);
        organisation.requireNotSuspended(party);
        Operation.require(signed.signer().equals(request.caller()) && kit.isSigned(signed, call), "WrongSignature");
        return party;
    }
}
