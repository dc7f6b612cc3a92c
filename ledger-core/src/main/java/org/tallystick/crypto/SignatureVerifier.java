package org.tallystick.crypto;

import java.util.List;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.support.Experimental;

/**
 * Verifies signatures. The result for an input is the same on every node and with every provider, individually or in a batch;
 * {@code ledger-core/docs} specifies the rule. Implementations are thread-safe, and have no state that affects a result.
 */
public interface SignatureVerifier {
    /**
     * Verifies {@code signature} over {@code message} against {@code key}. Never throws on bad input: returns false for a
     * malformed key or signature.
     */
    boolean verify(PublicKey key, byte[] message, Bytes signature);

    /** Verifies a batch, and returns the same results as {@link #verify}, in order. May be faster than verifying individually. */
    @Experimental
    default boolean[] verifyAll(List<SignatureCheck> checks) {
        boolean[] verdicts = new boolean[checks.size()];
        for (int i = 0; i < verdicts.length; i++) {
            SignatureCheck check = checks.get(i);
            verdicts[i] = verify(check.key(), check.message().toArray(), check.signature());
        }
        return verdicts;
    }

    /** Returns whether all signatures are valid; true for an empty list. */
    @Experimental
    default boolean allValid(List<SignatureCheck> checks) {
        for (boolean good : verifyAll(checks)) {
            if (!good) {
                return false;
            }
        }
        return true;
    }
}
