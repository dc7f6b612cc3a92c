package org.tallystick.application;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.AccountId;

/** Who asks. Valid only on the handler's thread, and while the handler runs. */
public interface Request {
    /** The account that has signed in. */
    AccountId caller();

    /**
     * Where the caller comes from: its networks and its address, or its organisation and its account; at least one name. Anyone can
     * make more keys, so divide by these what strangers share. An address is personal data: do not store it, and do not log it.
     */
    List<String> origin();

    /**
     * The person behind the caller's key, if this organisation has enrolled it. That says nothing of present roles; {@link Access}
     * does. The journal gets the writes of such a key, and each private dossier that its handlers read on their own thread.
     */
    Optional<Staff> staff();
}
