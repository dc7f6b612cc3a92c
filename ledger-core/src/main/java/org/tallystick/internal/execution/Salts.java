package org.tallystick.internal.execution;

import java.security.MessageDigest;
import java.util.HashSet;
import java.util.Set;
import org.tallystick.codec.StateKeys;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Receipt;

/**
 * Derives the salts of one block, which prevent third parties from brute-forcing the hashes in headers and proofs. A receipt, or
 * all rows of a small contract, may be guessable, but a signature is not. Salts are therefore derived from signed transactions.
 *
 * <p>A subtree's salt depends on every transaction of every block that has changed the subtree, and on nothing that a receipt or
 * header discloses. Only a party that can compute the rows can therefore compute their salt. Not thread-safe.
 */
final class Salts {
    private static final Bytes RECEIPT_TAG = Bytes.utf8("tallystick/salt ");
    private static final Bytes SEED_TAG = Bytes.utf8("tallystick/seed ");
    private static final Bytes SUBTREE_TAG = Bytes.utf8("tallystick/subtr");

    private final MessageDigest digest = Sha256.digest();
    private final MessageDigest seedDigest = Sha256.digest();

    Salts() {
        SEED_TAG.updateDigest(seedDigest);
    }

    /** Returns the salt of the block's next receipt. The rest of the same hash goes into the block's seed. */
    Bytes nextReceipt(EncodedTransaction transaction) {
        RECEIPT_TAG.updateDigest(digest);
        transaction.bytes().updateDigest(digest);
        byte[] hash = digest.digest();
        seedDigest.update(hash, Receipt.SALT_SIZE, hash.length - Receipt.SALT_SIZE);
        return Bytes.copyOf(hash, 0, Receipt.SALT_SIZE);
    }

    /** Renews the salt row of each state subtree that the block changed. Call it once, after the last receipt. */
    void renewSubtrees(StateOverlay block, StateKeys.Hasher keys) {
        byte[] seed = seedDigest.digest();
        Set<Integer> changed = new HashSet<>();
        block.changes().keySet().forEach(key -> changed.add(StateKeys.subtreeOf(key.hash())));
        for (int subtree : changed) {
            Bytes name = StateKeys.salt(subtree);
            HashedKey key = HashedKey.of(new StateKey(StateKeys.LEDGER, name), keys);
            Bytes previous = block.get(key);
            SUBTREE_TAG.updateDigest(digest);
            name.updateDigest(digest);
            digest.update(seed);
            if (previous != null) {
                previous.updateDigest(digest);
            }
            block.put(key, Bytes.copyOf(digest.digest(), 0, Receipt.SALT_SIZE));
        }
    }
}
