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
import org.tallystick.examples.municipality.WaitingPlaces;
import org.tallystick.examples.municipality.parties.ParticularsInput;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ChangeSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.TurnDownSuppliers;
import org.tallystick.model.AccountId;

/**
 * Takes the registrations and changes of suppliers. Strangers share the waiting list by their origins. What waits never changes, so the
 * approver sees what the preparer has seen.
 */
final class SupplierIntake {
    private final Organisation organisation;
    private final OutsideSuppliers suppliers;
    private final WaitingPlaces places = new WaitingPlaces(SupplierOperations.MAX_WAITING, "SuppliersFull");

    /** One caller at a time checks what waits and adds to it. The others try again, and hold no thread meanwhile. */
    private final Semaphore turn = new Semaphore(1);

    SupplierIntake(Organisation organisation) {
        this.organisation = organisation;
        this.suppliers = new OutsideSuppliers(organisation);
    }

    Party register(RegisterSupplier wish, WriteRequest request) {
        AccountId key = request.caller();
        Operation.require(request.staff().isEmpty(), "StaffIsNoSupplier");
        Party party = SupplierDossier.partyOf(organisation.id(), key);
        SupplierDossier dossier =
                new SupplierDossier(party, key, ParticularsInput.checked(wish.particulars()), Secrets.random());
        Edit<SupplierDossier> registration = Edit.create(SupplierDossier.idOf(party), dossier);
        Runnable drafting = () -> {
            requireNew(key, party);
            request.draft(registration);
        };
        requireNew(key, party); // before the turn too, so that a refused caller keeps no other waiting
        places.take(registration.id(), request, suppliers::registrations, () -> inTurn(drafting));
        return party;
    }

    private void requireNew(AccountId key, Party party) {
        boolean isNew = organisation.supplierWith(key).isEmpty()
                && suppliers.row(party).isEmpty()
                && suppliers.draft(party).isEmpty();
        Operation.require(isNew, "SupplierKnown");
    }

    void change(ChangeSupplier wish, WriteRequest request) {
        Party party = organisation.partyOf(request);
        Particulars next = ParticularsInput.checked(wish.particulars());
        Version<SupplierDossier> present = suppliers.current(party).orElseThrow(() -> Operation.refusal("NotFound"));
        organisation.requireNotSuspended(party);
        Operation.require(!next.equals(present.value().particulars()), "NothingToDo");
        requireVatNumberKept(present.value(), next);
        inTurn(() -> {
            Operation.require(suppliers.draft(party).isEmpty(), "SupplierChangeWaits");
            request.draft(present.revise(new SupplierDossier(party, request.caller(), next, Secrets.random())));
        });
    }

    /** The contract would refuse it too, but only after two persons have signed. */
    static void requireVatNumberKept(SupplierDossier present, Particulars next) {
        Operation.require(
                present.particulars().vatNumber().isEmpty() || !next.vatNumber().isEmpty(), "SupplierVatNumberStays");
    }

    void turnDown(TurnDownSuppliers wish, WriteRequest request) {
        List<Version<SupplierDossier>> drafts = wish.parties().stream()
                .distinct()
                .flatMap(party -> suppliers.draft(party).stream())
                .toList();
        Operation.require(!drafts.isEmpty(), "NoDraft");
        drafts.forEach(request::discard);
    }

    private void inTurn(Runnable work) {
        if (!turn.tryAcquire()) {
            throw new LedgerBusyException("another supplier is being served; try again");
        }
        try {
            work.run();
        } finally {
            turn.release();
        }
    }
}
