package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A signed-in resident's latest request to get her credit on her own device. Her browser has generated a code that takes the
 * place of a letter's, and only its account reaches the town. A resident has one such dossier.
 *
 * @param household and {@code letter} are those of the parent; both are empty for an applicant who has no household yet
 */
public record PhoneRequest(
        AccountId code, Optional<Hash> household, Optional<AccountId> letter, PhoneRequestState state) {
    /** Finds the requests for the officers' work list, under the value {@code true}. */
    public static final Index<PhoneRequest> FOR_OFFICERS = Index.of(
            PhoneRequest.class,
            "for-officers",
            request -> request.state() == PhoneRequestState.WAITING
                            && request.household().isPresent()
                    ? List.of(true)
                    : List.of());

    public static final Kind<PhoneRequest> KIND = Kind.of(PhoneRequest.class).with(FOR_OFFICERS);

    /** What has become of a request. */
    public enum PhoneRequestState {
        /** There is none, or it no longer matters. */
        NONE,
        /** It waits for two officers. */
        WAITING,
        /** The device can be activated. Derived from the letter, and never filed. */
        GRANTED,
        /** An officer has declined it. */
        DECLINED
    }

    /** Returns the id of a resident's dossier. */
    public static Hash idOf(Town town, String bsn) {
        return town.kit()
                .secret("phone request "
                        + town.kit().residents().pseudonymOf(bsn).toHex());
    }

    /** Returns a resident's dossier. */
    public static Optional<Version<PhoneRequest>> of(Town town, String bsn) {
        return town.dossiers().find(idOf(town, bsn), PhoneRequest.class);
    }

    /** Returns a copy in another state. */
    public PhoneRequest in(PhoneRequestState next) {
        return new PhoneRequest(code, household, letter, next);
    }
}
