package org.tallystick.examples.municipality.parties;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ProfileOf;
import org.tallystick.contracts.agreement.TermsRecords.ProfileRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.shops.LookAlikes.PlainName;
import org.tallystick.examples.municipality.suppliers.OutsideSuppliers;

/**
 * Looks up parties' particulars: members' on the ledger, and this node's outside suppliers' in its dossiers. Thread-safe;
 * methods block.
 */
public final class PartyDirectory {
    private final Organisation organisation;

    /** Does not block. */
    public PartyDirectory(Organisation organisation) {
        this.organisation = organisation;
    }

    /** One version. Empty if there is none, if it is erased, or if it is that of another organisation's outside supplier. */
    public Optional<Particulars> find(Party party, int version) {
        if (party.isOutside()) {
            return new OutsideSuppliers(organisation).particulars(party, version);
        }
        return profile(party, version).flatMap(ProfileRow::particulars);
    }

    /** The newest version; otherwise as {@link #find(Party, int)}. */
    public Optional<Particulars> find(Party party) {
        return find(party, versionOf(party));
    }

    /** The version that was the newest at a moment, or else the first; otherwise as {@link #find(Party, int)}. */
    public Optional<Particulars> findAt(Party party, Instant moment) {
        return find(party, versionAt(party, moment));
    }

    /** The number of that version. */
    public int versionAt(Party party, Instant moment) {
        int version = versionOf(party);
        while (version > 1 && profile(party, version).orElseThrow().at().isAfter(moment)) {
            version--;
        }
        return version;
    }

    /** As {@link #find(Party, int)}, but rejects the operation with {@code NoParticulars}. */
    public Particulars get(Party party, int version) {
        return find(party, version).orElseThrow(() -> Operation.rejection("NoParticulars", "name", party.name()));
    }

    /** The name in the newest particulars, or else that on the ledger. */
    public String nameOf(Party party) {
        return find(party).map(Particulars::name).orElse(party.name());
    }

    /** The number of the newest version; 0 if there is none. */
    public int versionOf(Party party) {
        return organisation
                .kit()
                .query(new PartyOf(party))
                .map(PartyRow::version)
                .orElse(0);
    }

    /** The newest particulars of all members, this organisation among them. */
    public List<Particulars> members() {
        return parties().stream()
                .filter(party -> !party.isOutside())
                .flatMap(party -> find(party).stream())
                .toList();
    }

    /** Another party of the directory whose name is nearly the same. Any party can give itself any name. */
    public Optional<Party> namesakeOf(Party party) {
        PlainName name = PlainName.of(nameOf(party));
        return parties().stream()
                .filter(other -> !other.equals(party) && name.resembles(PlainName.of(nameOf(other))))
                .findFirst();
    }

    /** This organisation and those with which it can agree: members with particulars, and its outside suppliers unless suspended. */
    List<Party> parties() {
        return organisation
                .kit()
                .lists()
                .select(
                        "select name from ledger_agreement_parties where suspended is null",
                        row -> new Party(row.getString(1)))
                .stream()
                .filter(party -> !party.isOutside() || party.host().equals(organisation.id()))
                .toList();
    }

    private Optional<ProfileRow> profile(Party party, int version) {
        return organisation.kit().query(new ProfileOf(party, version));
    }
}
