package org.tallystick.application;

import org.tallystick.model.Hash;

/**
 * A resident whom the identity broker has authenticated.
 *
 * @param bsn the citizen service number, nine digits; keep it only in private dossiers, never in a call or a log
 * @param pseudonym {@link ResidentSessions#pseudonymOf} that number
 */
public record SignedInResident(String bsn, Hash pseudonym) {
    /** Omits the number. */
    @Override
    public String toString() {
        return "a signed-in resident";
    }
}
