package org.tallystick.api;

import org.tallystick.model.LedgerException;
import org.tallystick.proof.Proof;

/** The result of {@link Ledger#prove}. */
public sealed interface ProofResult {
    /** The proof was created; serialise it with {@link Proof#toBytes()}. */
    record Created(Proof proof) implements ProofResult {}

    /** The subject of the proof is not final yet; retry later. */
    record NotFinalYet(String message) implements ProofResult {}

    /** This node does not know the subject of the proof. */
    record Unknown(String message) implements ProofResult {}

    /** This node does not have the data for the proof; one with a longer {@link Retention} may. */
    record Pruned(String message) implements ProofResult {}

    /**
     * Returns the proof.
     *
     * @throws LedgerException if no proof was created; the message gives the reason
     */
    default Proof resultOrThrow() {
        if (this instanceof Created made) {
            return made.proof();
        }
        throw new LedgerException("no proof: " + this);
    }
}
