package org.tallystick.internal.execution;

import java.security.MessageDigest;
import java.util.HashSet;
import java.util.Set;
import org.tallystick.codec.StateKeys;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Receipt;

/**
 * Derives salts that prevent third parties from brute-forcing the hashes in headers and proofs. A receipt, or all rows of a
 * small contract, may be guessable, but a signature is not. Salts are therefore derived from signed transactions: they are
 * deterministic, but known only to readers of the blocks. Not thread-safe.
 */
final class Salts {
    private static final Bytes TAG = Bytes.utf8("tallystick/salt ");

    private final MessageDigest digest = Sha256.digest();

    /** The salt of a transaction's receipt. */
    Bytes ofReceipt(EncodedTransaction transaction) {
        TAG.updateDigest(digest);
        transaction.bytes().updateDigest(digest);
        return finish();
    }

    /** Adds a salt row to each state subtree that the block changed and that is not yet salted. */
    void addToSubtrees(StateOverlay block, Receipt lastOfBlock, StateKeys.Hasher keys) {
        Set<Integer> changed = new HashSet<>();
        block.changes().keySet().forEach(key -> changed.add(StateKeys.subtreeOf(key.hash())));
        for (int subtree : changed) {
            Bytes name = StateKeys.salt(subtree);
            HashedKey key = HashedKey.of(new StateKey(StateKeys.LEDGER, name), keys);
            if (block.get(key) == null) {
                TAG.updateDigest(digest);
                name.updateDigest(digest);
                lastOfBlock.salt().updateDigest(digest);
                block.put(key, finish());
            }
        }
    }

    private Bytes finish() {
        return Bytes.copyOf(digest.digest(), 0, Receipt.SALT_SIZE);
    }
}
