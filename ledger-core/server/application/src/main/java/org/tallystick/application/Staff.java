package org.tallystick.application;

import org.tallystick.model.Hash;

/**
 * A member of an organisation's staff.
 *
 * @param person the pseudonym that links all of the person's keys on the ledger
 * @param name empty if it has been erased, or if this node may not read it
 */
public record Staff(Hash person, String name) {
    /** The listed dossier that stores the name. Its id is the pseudonym. Every application registers this kind; sign-in files it. */
    public record StaffName(String name) {}

    /** Omits the name, which must not be logged. */
    @Override
    public String toString() {
        return "staff " + person.shortHex();
    }
}
