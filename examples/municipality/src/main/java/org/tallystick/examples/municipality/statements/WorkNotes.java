package org.tallystick.examples.municipality.statements;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Clerk;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.StatusOf;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.statements.WorkOperations.AskForCredit;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.model.Hash;

/** Files and reads a client's dispute notes and credit requests. Request-scoped; not thread-safe. */
final class WorkNotes {
    /** An unanswered credit request leaves the supplier's list after this time. */
    private static final Duration CREDIT_REQUEST_TTL = Duration.ofDays(30);

    private static final String CREDIT_REQUESTED =
            "supplier_name = ? and state = 'BILLED' and exists (select 1 from ledger_dossiers_heads h"
                    + " where h.id = ledger_agreement_works.id and h.organisation = client_name)";

    private final Organisation organisation;
    private final WorkRows rows;
    private final Set<String> unreachable = new HashSet<>();

    WorkNotes(Organisation organisation, WorkRows rows) {
        this.organisation = organisation;
        this.rows = rows;
    }

    /** Returns the edit that shares the client's note with the supplier's node. */
    Edit<WorkNote> forSupplier(Hash id, WorkNote note, WorkRow work) {
        Edit<WorkNote> edit = organisation
                .dossiers()
                .find(id, WorkNote.class)
                .map(earlier -> earlier.revise(note))
                .orElseGet(() -> Edit.create(id, note));
        return work.supplier().isOutside() ? edit : edit.sharedWith(work.host());
    }

    void requestCredit(Party party, AskForCredit asked, Clerk clerk) {
        WorkRow work = rows.get(party, asked.work());
        Operation.require(work.client().equals(party), "NotAllowed");
        Operation.require(isCreditable(work), "NotBilled");
        WorkNote note = new WorkNote(Secrets.random(), TypedText.required(asked.reason(), WorkNote.MAX_LENGTH));
        clerk.file(forSupplier(asked.work(), note, work));
    }

    /** Returns a dispute's text, if it matches what was signed. */
    Optional<String> ofDispute(WorkRow work) {
        return work.objection()
                .flatMap(Objection::note)
                .flatMap(id ->
                        read(work.client(), id).filter(note -> note.commitment().equals(id)))
                .map(WorkNotes::shown);
    }

    /** Returns the reason of an unanswered credit request. */
    Optional<String> ofCreditRequest(StatedWork work) {
        return isCreditRequested(work) ? read(work.row().client(), work.id()).map(WorkNotes::shown) : Optional.empty();
    }

    /** Returns a supplier's work statements with an unanswered credit request. */
    List<StatedWork> withCreditRequests(Party supplier) {
        return rows.where(CREDIT_REQUESTED, supplier.name()).stream()
                .filter(this::isCreditRequested)
                .toList();
    }

    private boolean isCreditRequested(StatedWork work) {
        Kit kit = organisation.kit();
        return isCreditable(work.row())
                && kit.query(new StatusOf(
                                new VersionId(new DossierId(work.row().client().name(), work.id()), 0)))
                        .filter(status -> status.keptUntil().isPresent())
                        .map(status -> status.stored().at())
                        .filter(asked ->
                                kit.now().isBefore(asked.plus(CREDIT_REQUEST_TTL)) && !hasCreditSince(work, asked))
                        .isPresent();
    }

    private boolean hasCreditSince(StatedWork work, Instant asked) {
        WorkEntry billed = work.entry();
        WorkEntry credit = new WorkEntry(
                billed.agreement(),
                billed.version(),
                billed.period(),
                Hash.ZERO,
                List.of(),
                Hash.ZERO,
                Hash.ZERO,
                Optional.of(work.id()),
                List.of());
        return rows.inPlaceOf(credit)
                .filter(newest -> !newest.row().trail().preparer().at().isBefore(asked))
                .isPresent();
    }

    static boolean isCreditable(WorkRow work) {
        return work.state() == WorkState.BILLED
                && !work.entry().isCredit()
                && !work.uncredited().isZero();
    }

    /** A client's node that failed to respond is not queried again. */
    private Optional<WorkNote> read(Party client, Hash id) {
        if (unreachable.contains(client.name())) {
            return Optional.empty();
        }
        Dossiers dossiers = client.equals(organisation.party())
                ? organisation.dossiers()
                : organisation.kit().dossiersOf(client.name());
        try {
            return dossiers.find(id, WorkNote.class).map(Version::value);
        } catch (LedgerBusyException away) {
            unreachable.add(client.name());
            return Optional.empty();
        }
    }

    private static String shown(WorkNote note) {
        String text = TypedText.clean(note.text());
        return text.length() <= WorkNote.MAX_LENGTH ? text : "";
    }
}
