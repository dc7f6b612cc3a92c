package org.tallystick.examples.municipality.suppliers;

import java.time.Instant;
import java.util.List;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.Secrets;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.examples.municipality.parties.SupplierDossier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AdmitOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ReinstateOutsider;

/** Prepares the orders that admit a supplier, update it, replace its key or lift its suspension. */
final class SupplierOrders {
    private final Organisation organisation;
    private final OutsideSuppliers suppliers;
    private final OrderKind admitting;
    private final OrderKind replacingKey;
    private final OrderKind reinstating;

    SupplierOrders(Organisation organisation) {
        this.organisation = organisation;
        this.suppliers = new OutsideSuppliers(organisation);
        SupplierNotes notes = new SupplierNotes(suppliers, new PartyDirectory(organisation));
        admitting = Organisation.orderKind("admit-supplier").notes(notes::of);
        replacingKey =
                Organisation.orderKind("replace-supplier-key").notes(notes::of).onEnded(this::tidy);
        reinstating = Organisation.orderKind("reinstate-supplier").notes(notes::of);
    }

    List<OrderKind> kinds() {
        return List.of(admitting, replacingKey, reinstating);
    }

    Draft admit(AdmitOutsider operation, WriteRequest request) {
        Version<SupplierDossier> draft = suppliers
                .draft(operation.party())
                .filter(waiting -> waiting.number() == operation.draft())
                .orElseThrow(() -> Operation.rejection("NoDraft"));
        if (operation.replaces().isEmpty()) {
            return request.prepare(admitting, admission(draft));
        }
        Operation.require(suppliers.row(operation.party()).isEmpty(), "NoDraft");
        Party party = operation.replaces().get();
        Version<SupplierDossier> present = suppliers.current(party).orElseThrow(() -> Operation.rejection("NotFound"));
        SupplierDossier registered = draft.value();
        SupplierIntake.requireVatNumberKept(present.value(), registered.particulars());
        SupplierDossier next = new SupplierDossier(party, registered.key(), registered.particulars(), Secrets.random());
        return request.prepare(replacingKey, admission(request.draft(present.revise(next))));
    }

    /** A single step, so that the dossier and the on-chain commitment change atomically. */
    private Step admission(Version<SupplierDossier> draft) {
        int last = suppliers.row(draft.value().party()).map(PartyRow::version).orElse(0);
        return organisation.dossiers().adoption(draft).and(draft.value().admission(last + 1));
    }

    /** The registration that supplied a new key is no longer needed. */
    private void tidy(Content order, Clerk clerk) {
        Versions.discardUnadopted(order, clerk);
        for (AdmitSupplier call : order.executedCalls(AdmitSupplier.class)) {
            Party registered = SupplierDossier.partyOf(organisation.id(), call.key());
            if (suppliers.row(registered).isEmpty()) {
                suppliers.draft(registered).ifPresent(clerk::discard);
            }
        }
    }

    Draft reinstate(ReinstateOutsider operation, WriteRequest request) {
        Instant since = suppliers
                .row(operation.party())
                .filter(row -> operation.party().host().equals(organisation.id()))
                .flatMap(PartyRow::suspended)
                .orElseThrow(() -> Operation.rejection("NothingToDo"));
        return request.prepare(reinstating, Step.of(new ReinstateSupplier(operation.party(), since)));
    }
}
