package org.tallystick.application;

import java.util.Optional;
import org.tallystick.model.AccountId;

/** Who asks. Valid only on the handler's thread, and while the handler runs. */
public interface Request {
    /** The account that has signed in. */
    AccountId caller();

    /**
     * The person behind the caller's key, if this organisation has enrolled it. That says nothing of present roles; {@link Access}
     * does. The journal gets the writes of such a key, and each private dossier that its handlers read on their own thread.
     */
    Optional<Staff> staff();
}
