package org.tallystick.testkit.sim;

import java.util.Set;
import org.tallystick.model.Bytes;

/**
 * Fork forensics: pools the messages that honest machines received and identifies equivocating validators, as an investigator
 * could from the records of all honest organisations.
 */
public interface SimForensics {
    /** An honest machine has received an engine message, or stored a certificate. */
    void observe(Bytes message);

    /** Returns the indexes of the validators that signed two conflicting messages. */
    Set<Integer> culprits();
}
