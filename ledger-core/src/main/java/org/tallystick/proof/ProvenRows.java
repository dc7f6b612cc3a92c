package org.tallystick.proof;

import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;

/** What the proofs of one row of a built-in contract have in common. */
final class ProvenRows {
    private ProvenRows() {}

    /** Returns the unverified claim of a proof about a key; throws if it says nothing about the row with that name. */
    static Claim.Held claimFor(Proof proof, ContractId contract, Bytes key, String name) {
        for (Claim claim : proof.claims()) {
            if (claim instanceof Claim.Held held
                    && held.space().equals(contract.name())
                    && held.key().equals(key)) {
                return held;
            }
        }
        throw new LedgerException("the proof is not about " + name);
    }

    /** Verifies a proof; throws if it is invalid. */
    static VerificationResult.Verified verify(LightClient verifier, Proof proof) {
        VerificationResult result = verifier.verify(proof);
        if (result instanceof VerificationResult.Rejected rejected) {
            throw new LedgerException("the proof is invalid (" + rejected.reason() + "): " + rejected.message());
        }
        return (VerificationResult.Verified) result;
    }

    /** Verifies a proof, and runs a query on the state that it proves. */
    static <R> R verify(LightClient verifier, Proof proof, RecordContract contract, Query<R> query) {
        try {
            return verify(verifier, proof).answer(contract, query);
        } catch (ContractRevert e) {
            throw new IllegalStateException("a lookup does not revert", e);
        }
    }
}
