package org.tallystick.examples.municipality.suppliers;

import java.util.List;
import java.util.concurrent.Semaphore;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.PendingDraftLimiter;
import org.tallystick.examples.municipality.parties.ParticularsInput;
import org.tallystick.examples.municipality.parties.SupplierDossier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ChangeSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.TurnDownSuppliers;
import org.tallystick.model.AccountId;

/**
 * Handles supplier registrations and change requests. Pending slots are shared fairly among origins. Pending data is immutable,
 * so the approver sees what the preparer saw.
 */
final class SupplierIntake {
    private final Organisation organisation;
    private final OutsideSuppliers suppliers;
    private final PendingDraftLimiter limiter =
            new PendingDraftLimiter(SupplierOperations.MAX_WAITING, "SuppliersFull");

    /** Lets one caller at a time check and extend the queue. Other callers must retry, so they do not block a thread. */
    private final Semaphore permit = new Semaphore(1);

    SupplierIntake(Organisation organisation) {
        this.organisation = organisation;
        this.suppliers = new OutsideSuppliers(organisation);
    }

    Party register(RegisterSupplier operation, WriteRequest request) {
        AccountId key = request.caller();
        Operation.require(request.staff().isEmpty(), "StaffIsNoSupplier");
        Party party = SupplierDossier.partyOf(organisation.id(), key);
        SupplierDossier dossier =
                new SupplierDossier(party, key, ParticularsInput.checked(operation.particulars()), Secrets.random());
        Edit<SupplierDossier> registration = Edit.create(SupplierDossier.idOf(party), dossier);
        Runnable drafting = () -> {
            requireNew(key, party);
            request.draft(registration);
        };
        requireNew(key, party); // also checked before taking the permit, so that a rejected caller delays no other
        limiter.take(registration.id(), request, suppliers::registrations, () -> withPermit(drafting));
        return party;
    }

    private void requireNew(AccountId key, Party party) {
        boolean isNew = organisation.supplierWith(key).isEmpty()
                && suppliers.row(party).isEmpty()
                && suppliers.draft(party).isEmpty();
        Operation.require(isNew, "SupplierKnown");
    }

    void change(ChangeSupplier operation, WriteRequest request) {
        Party party = organisation.partyOf(request);
        Particulars next = ParticularsInput.checked(operation.particulars());
        Version<SupplierDossier> present = suppliers.current(party).orElseThrow(() -> Operation.rejection("NotFound"));
        organisation.requireNotSuspended(party);
        Operation.require(!next.equals(present.value().particulars()), "NothingToDo");
        requireVatNumberKept(present.value(), next);
        withPermit(() -> {
            Operation.require(suppliers.draft(party).isEmpty(), "SupplierChangeWaits");
            request.draft(present.revise(new SupplierDossier(party, request.caller(), next, Secrets.random())));
        });
    }

    /** The contract would reject it too, but only after two persons have signed. */
    static void requireVatNumberKept(SupplierDossier present, Particulars next) {
        Operation.require(
                present.particulars().vatNumber().isEmpty() || !next.vatNumber().isEmpty(), "SupplierVatNumberStays");
    }

    void turnDown(TurnDownSuppliers operation, WriteRequest request) {
        List<Version<SupplierDossier>> drafts = operation.parties().stream()
                .distinct()
                .flatMap(party -> suppliers.draft(party).stream())
                .toList();
        Operation.require(!drafts.isEmpty(), "NoDraft");
        drafts.forEach(request::discard);
    }

    private void withPermit(Runnable work) {
        if (!permit.tryAcquire()) {
            throw new LedgerBusyException("another supplier is being served; try again");
        }
        try {
            work.run();
        } finally {
            permit.release();
        }
    }
}
