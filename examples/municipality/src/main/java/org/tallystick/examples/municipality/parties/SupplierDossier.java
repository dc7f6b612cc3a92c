package org.tallystick.examples.municipality.parties;

import java.util.List;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The dossier of an external supplier, who may be an individual. Only the supplier can draft its details, and only an order can
 * adopt them.
 *
 * @param key the supplier's signing key
 * @param salt the salt of the on-chain commitment
 */
public record SupplierDossier(Party party, AccountId key, Particulars particulars, Hash salt) {
    public static final Kind<SupplierDossier> KIND = Kind.of(SupplierDossier.class)
            .selfRegistered()
            .searchedBy(dossier -> List.of(dossier.particulars().name()));

    /** A party number has at most 15 digits, so that JavaScript can represent it exactly. */
    private static final long NUMBERS = 1_000_000_000_000_000L;

    /** Derives the party that a key registers as. It does not change when the supplier's key is replaced. */
    public static Party partyOf(String host, AccountId firstKey) {
        return Party.outside(host, Math.floorMod(firstKey.hash().word(0), NUMBERS));
    }

    public static Hash idOf(Party party) {
        return Sha256.hash(Bytes.utf8("outside supplier " + party.name()));
    }

    Hash commitment() {
        return particulars.commitment(salt);
    }

    /** Builds the call that records this dossier as a version of the supplier's on-chain profile. */
    public AdmitSupplier admission(int version) {
        return new AdmitSupplier(
                party, version, key, commitment(), !particulars.vatNumber().isEmpty());
    }
}
