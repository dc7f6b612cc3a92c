package org.tallystick.examples.municipality.suppliers;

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
 * The dossier of an outside supplier, who may be a person. Only the supplier drafts its particulars, and only an order adopts them.
 *
 * @param key with which the supplier signs
 * @param salt of the commitment that the ledger has
 */
record SupplierDossier(Party party, AccountId key, Particulars particulars, Hash salt) {
    static final Kind<SupplierDossier> KIND = Kind.of(SupplierDossier.class)
            .selfRegistered()
            .searchedBy(dossier -> List.of(dossier.particulars().name()));

    /** A party's number has at most 15 digits, which a page can hold exactly. */
    private static final long NUMBERS = 1_000_000_000_000_000L;

    /** The party that a key registers as. It stays the same when the supplier gets another key. */
    static Party partyOf(String host, AccountId firstKey) {
        return Party.outside(host, Math.floorMod(firstKey.hash().word(0), NUMBERS));
    }

    static Hash idOf(Party party) {
        return Sha256.hash(Bytes.utf8("outside supplier " + party.name()));
    }

    Hash commitment() {
        return particulars.commitment(salt);
    }

    /** The call that makes this a version of the supplier's profile on the ledger. */
    AdmitSupplier admission(int version) {
        return new AdmitSupplier(
                party, version, key, commitment(), !particulars.vatNumber().isEmpty());
    }
}
