package org.tallystick.examples.municipality.suppliers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.examples.municipality.parties.SupplierDossier;
import org.tallystick.examples.municipality.shops.LookAlikes.PlainName;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierFile;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierView;

/** Describes outside supplier orders for the approver, based only on their calls. */
record SupplierNotes(OutsideSuppliers suppliers, PartyDirectory directory) {
    List<Note> of(Content order) {
        List<Note> notes = new ArrayList<>();
        List<Adoption<SupplierDossier>> adoptions = order.adoptions(SupplierDossier.class);
        for (Adoption<SupplierDossier> adoption : adoptions) {
            SupplierDossier after = adoption.after().value();
            Optional<SupplierDossier> before = adoption.before().map(Version::value);
            String name = before.orElse(after).particulars().name();
            notes.add(Note.of(before.isEmpty() ? "suppliers.new" : "suppliers.changes", "name", name));
            notes.addAll(warnings(before, after));
        }
        for (AdmitSupplier call : order.calls(AdmitSupplier.class)) {
            boolean isAsShown = adoptions.stream()
                    .anyMatch(adoption ->
                            adoption.after().value().admission(call.version()).equals(call));
            if (!isAsShown) {
                notes.add(Note.warning("suppliers.notAsShown"));
            }
        }
        for (ReinstateSupplier call : order.calls(ReinstateSupplier.class)) {
            String name = suppliers
                    .current(call.party())
                    .map(version -> version.value().particulars().name())
                    .orElse(call.party().name());
            notes.add(Note.warning("suppliers.reinstates", "name", name));
        }
        return notes;
    }

    /** Returns a supplier with the notes that an order's preparer should see. */
    SupplierFile file(Party party) {
        SupplierView view = suppliers.view(party).orElseThrow(() -> Operation.rejection("NotFound"));
        Optional<SupplierDossier> present = suppliers.current(party).map(Version::value);
        List<Note> warnings = suppliers
                .draft(party)
                .map(draft -> warnings(present, draft.value()))
                .orElse(List.of());
        List<SupplierView> sameNumber = present.isPresent()
                ? List.of()
                : others(party).stream()
                        .filter(other -> other.particulars()
                                .number()
                                .equals(view.particulars().number()))
                        .flatMap(other -> suppliers.view(other.party()).stream())
                        .toList();
        return new SupplierFile(view, warnings, sameNumber);
    }

    /** A lost code and a new bank account are the two pretexts for diverting a supplier's money. */
    private List<Note> warnings(Optional<SupplierDossier> before, SupplierDossier after) {
        List<Note> warnings = new ArrayList<>();
        Particulars next = after.particulars();
        if (before.isPresent()) {
            Particulars old = before.get().particulars();
            if (!before.get().key().equals(after.key())) {
                warnings.add(Note.warning("suppliers.otherKey", "name", old.name()));
            }
            if (!old.iban().equals(next.iban())) {
                warnings.add(Note.warning("suppliers.otherIban", "before", old.iban(), "after", next.iban()));
            }
            if (!old.number().equals(next.number())) {
                warnings.add(Note.warning("suppliers.otherNumber", "before", old.number(), "after", next.number()));
            }
        }
        others(after.party()).forEach(other -> warnings.addAll(likenesses(next, other.particulars())));
        directory.members().forEach(member -> warnings.addAll(likenesses(next, member)));
        return warnings;
    }

    private List<SupplierDossier> others(Party party) {
        return suppliers.allCurrent().stream()
                .map(Version::value)
                .filter(other -> !other.party().equals(party))
                .toList();
    }

    private static List<Note> likenesses(Particulars next, Particulars other) {
        List<Note> found = new ArrayList<>();
        if (next.number().equals(other.number())) {
            found.add(Note.warning("suppliers.sameNumber", "other", other.name()));
        }
        if (next.iban().equals(other.iban())) {
            found.add(Note.warning("suppliers.sameIban", "other", other.name()));
        }
        if (PlainName.of(next.name()).resembles(PlainName.of(other.name()))) {
            found.add(Note.warning("suppliers.similarName", "other", other.name()));
        }
        return found;
    }
}
