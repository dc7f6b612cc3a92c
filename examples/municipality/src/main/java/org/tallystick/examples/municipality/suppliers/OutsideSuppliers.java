package org.tallystick.examples.municipality.suppliers;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.parties.SupplierDossier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AwaitedDetails;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierStanding;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierView;
import org.tallystick.model.AccountId;

/** Looks up the outside suppliers hosted by this organisation. Thread-safe; methods block. */
public final class OutsideSuppliers {
    private final Organisation organisation;

    /** Holds no state. */
    public OutsideSuppliers(Organisation organisation) {
        this.organisation = organisation;
    }

    /** All admitted suppliers, including suspended ones. */
    public List<Party> admitted() {
        return allCurrent().stream().map(version -> version.value().party()).toList();
    }

    List<Version<SupplierDossier>> allCurrent() {
        return Versions.collectPages(
                after -> organisation.dossiers().all(SupplierDossier.class, after, Dossiers.MAX_PAGE));
    }

    /** The drafts of parties that were never admitted. */
    List<Version<SupplierDossier>> registrations() {
        return Versions.collectPages(
                        after -> organisation.dossiers().drafts(SupplierDossier.class, after, Dossiers.MAX_PAGE))
                .stream()
                .filter(draft -> row(draft.value().party()).isEmpty())
                .toList();
    }

    Optional<PartyRow> row(Party party) {
        return organisation.kit().query(new PartyOf(party));
    }

    Optional<Version<SupplierDossier>> current(Party party) {
        return organisation.dossiers().find(SupplierDossier.idOf(party), SupplierDossier.class);
    }

    Optional<Version<SupplierDossier>> draft(Party party) {
        return organisation.dossiers().draftOf(SupplierDossier.idOf(party), SupplierDossier.class);
    }

    /** Looks up an admitted supplier or a pending registration. */
    Optional<SupplierView> view(Party party) {
        return view(party, draft(party));
    }

    /** The draft is read first, so an order that adopts it concurrently cannot hide both the draft and the admission. */
    private Optional<SupplierView> view(Party party, Optional<Version<SupplierDossier>> seen) {
        Optional<PartyRow> admitted = row(party);
        Optional<Version<SupplierDossier>> current = admitted.flatMap(row -> current(party));
        int adopted = current.map(Version::number).orElse(0);
        Optional<Version<SupplierDossier>> draft = seen.filter(next -> next.number() > adopted);
        return current.or(() -> draft).map(shown -> {
            SupplierStanding standing = admitted.map(
                            row -> row.suspended().isPresent() ? SupplierStanding.SUSPENDED : SupplierStanding.ADMITTED)
                    .orElse(SupplierStanding.WAITING);
            Optional<AwaitedDetails> awaited = draft.map(next -> new AwaitedDetails(
                    next.number(),
                    next.value().particulars(),
                    !next.value().key().equals(shown.value().key())));
            return new SupplierView(party, standing, shown.value().particulars(), shown.at(), awaited);
        });
    }

    List<SupplierView> list() {
        return Stream.concat(registrations().stream(), allCurrent().stream())
                .map(version -> version.value().party())
                .distinct()
                .flatMap(party -> view(party).stream())
                .toList();
    }

    /** The supplier view for a key. A replaced key sees no new data, because it may have been stolen. */
    Optional<SupplierView> viewOf(AccountId key) {
        // Read in key lifecycle order, so that a concurrent order is not mistaken for the next stage.
        Party party = SupplierDossier.partyOf(organisation.id(), key);
        Optional<Version<SupplierDossier>> registration =
                draft(party).filter(draft -> draft.value().key().equals(key));
        boolean wasAdmitted = row(party).isPresent();
        Optional<Party> own = organisation.supplierWith(key);
        if (own.isPresent()) {
            return view(own.get()).map(OutsideSuppliers::withoutDetailsOfOtherKey);
        } else if (!wasAdmitted && registration.isPresent()) {
            return view(party, registration);
        }
        SupplierStanding standing = wasAdmitted ? SupplierStanding.REPLACED : SupplierStanding.TURNED_DOWN;
        return organisation
                .dossiers()
                .version(SupplierDossier.idOf(party), 1, SupplierDossier.class)
                .filter(first -> first.value().key().equals(key))
                .map(first ->
                        new SupplierView(party, standing, first.value().particulars(), first.at(), Optional.empty()));
    }

    /** The current key learns only that another key is about to replace it. */
    private static SupplierView withoutDetailsOfOtherKey(SupplierView view) {
        Optional<AwaitedDetails> awaited = view.awaited()
                .map(next -> next.hasOtherKey() ? new AwaitedDetails(next.draft(), view.particulars(), true) : next);
        return new SupplierView(view.party(), view.standing(), view.particulars(), view.since(), awaited);
    }
}
