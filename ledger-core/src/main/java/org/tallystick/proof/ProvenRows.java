package org.tallystick.proof;

import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;

/** What the proofs of one row of a built-in contract have in common. */
final class ProvenRows {
    private ProvenRows() {}

    /** Returns the unverified value that a proof claims for a key; throws if it says nothing about the row with that name. */
    static Optional<Bytes> claimedValue(Proof proof, ContractId contract, Bytes key, String name) {
        for (Claim claim : proof.claims()) {
            if (claim instanceof Claim.Held held
                    && held.space().equals(contract.name())
                    && held.key().equals(key)) {
                return held.value();
            }
        }
        throw new LedgerException("the proof is not about " + name);
    }

    /** Verifies a proof, and runs a query on the state that it proves. */
    static <R> R verify(LightClient verifier, Proof proof, RecordContract contract, Query<R> query) {
        VerificationResult result = verifier.verify(proof);
        if (result instanceof VerificationResult.Rejected rejected) {
            throw new LedgerException("the proof is invalid (" + rejected.reason() + "): " + rejected.message());
        }
        try {
            return ((VerificationResult.Verified) result).answer(contract, query);
        } catch (ContractRevert e) {
            throw new IllegalStateException("a lookup does not revert", e);
        }
    }
}
