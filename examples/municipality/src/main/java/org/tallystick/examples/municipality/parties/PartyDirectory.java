package org.tallystick.examples.municipality.parties;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ProfileOf;
import org.tallystick.contracts.agreement.TermsRecords.ProfileRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.shops.LookAlikes.PlainName;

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

    /** Returns one version, or empty if it does not exist, was erased, or belongs to another organisation's external supplier. */
    public Optional<Particulars> find(Party party, int version) {
        if (party.isOutside()) {
            return ofOutsideSupplier(party, version);
        }
        return profile(party, version).flatMap(ProfileRow::particulars);
    }

    /** Like {@link #find(Party, int)}, for the latest version. */
    public Optional<Particulars> find(Party party) {
        return find(party, versionOf(party));
    }

    /** Like {@link #find(Party, int)}, for the version current at the given time, falling back to the first. */
    public Optional<Particulars> findAt(Party party, Instant moment) {
        return find(party, versionAt(party, moment));
    }

    /** Returns the number of the version current at the given time, falling back to the first. */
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

    /** Returns the name from the latest details, falling back to the ledger name. */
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

    /** Returns the latest details of all members, including this organisation. */
    public List<Particulars> members() {
        return parties().stream()
                .filter(party -> !party.isOutside())
                .flatMap(party -> find(party).stream())
                .toList();
    }

    /** Finds another party in the directory with a near-identical name. Parties choose their own names. */
    public Optional<Party> namesakeOf(Party party) {
        PlainName name = PlainName.of(nameOf(party));
        return parties().stream()
                .filter(other -> !other.equals(party) && name.resembles(PlainName.of(nameOf(other))))
                .findFirst();
    }

    /**
     * Returns this organisation and its possible counterparties: members with published details, and its non-suspended external
     * suppliers.
     */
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

    /** The details that a supplier profile version commits to. Empty if they were erased or are stored by another host. */
    private Optional<Particulars> ofOutsideSupplier(Party party, int version) {
        return profile(party, version)
                .flatMap(profile -> history(party).stream()
                        .map(Version::value)
                        .filter(dossier -> dossier.commitment().equals(profile.commitment()))
                        .map(SupplierDossier::particulars)
                        .findFirst());
    }

    private List<Version<SupplierDossier>> history(Party party) {
        return organisation.dossiers().history(SupplierDossier.idOf(party), SupplierDossier.class);
    }
}
