package org.tallystick.application;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.AccountId;

/** The caller context of an operation. Valid only on the handler's thread, while the handler runs. */
public interface Request {
    /** The account that has signed in. */
    AccountId caller();

    /**
     * Returns the caller's networks and address, or its organisation and account; at least one element. Keys are free to
     * generate, so use these to rate-limit unknown callers. An address is personal data: do not store or log it.
     */
    List<String> origin();

    /**
     * Returns the person who owns the caller's key, if this organisation has enrolled it. This does not imply any current role;
     * use {@link Access} for that. The journal records such a key's writes, and each private dossier that its handlers read on
     * their own thread.
     */
    Optional<Staff> staff();

    /**
     * Returns the resident who is signed in with the caller's key. Use it under {@link Access#resident}; under other rules, ask
     * {@link ResidentSessions#signedIn}. Rejects the request with {@code NotAllowed} if the key has no session.
     */
    SignedInResident resident();
}
