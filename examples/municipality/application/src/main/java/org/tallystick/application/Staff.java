package org.tallystick.application;

import java.util.Optional;
import org.tallystick.model.Hash;

/**
 * A member of an organisation's staff.
 *
 * @param person the pseudonym that links all of the person's keys on the ledger
 * @param name empty if it has been erased, or if this node may not read it
 */
public record Staff(Hash person, String name) {
    /**
     * The listed dossier that stores the name. Its id is the pseudonym. Every application registers this kind; sign-in files it.
     *
     * @param bsnHash {@link Staff#bsnHash}, if the identity provider states a citizen service number
     */
    public record StaffName(String name, Optional<Hash> bsnHash) {
        /** Creates a name without a BSN. */
        public StaffName(String name) {
            this(name, Optional.empty());
        }
    }

    /** Returns the keyed hash by which the organisation's service recognises a resident among its staff. */
    public static Hash bsnHash(Kit kit, String bsn) {
        return kit.secret("staff bsn " + bsn);
    }

    /** Omits the name, which must not be logged. */
    @Override
    public String toString() {
        return "staff " + person.shortHex();
    }
}
