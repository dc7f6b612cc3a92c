package org.tallystick.examples.municipality;

import java.security.MessageDigest;
import java.util.Optional;
import org.tallystick.model.Bytes;

/** Tells who a member of staff is. A town connects its own sign-on here; this project has only a made-up one. */
@FunctionalInterface
public interface IdentityService {
    /** The role of officers on the ledger. Auditors have that of a gateway's readers. */
    String OFFICER = "officer";

    /** The role for which a ticket vouches, or empty. Called on several threads; may block for a few seconds. */
    Optional<String> roleOf(String ticket);

    /** MADE UP, for trials only: one fixed ticket gives the role to all who know it. */
    static IdentityService madeUp(String ticket, String role) {
        return shown -> {
            boolean isRight = MessageDigest.isEqual(
                    Bytes.utf8(shown).toArray(), Bytes.utf8(ticket).toArray());
            return isRight ? Optional.of(role) : Optional.empty();
        };
    }
}
