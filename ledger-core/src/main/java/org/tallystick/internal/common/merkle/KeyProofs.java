package org.tallystick.internal.common.merkle;

import java.util.List;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;

/**
 * State trie hashing and {@link KeyProof} verification, as specified in {@code ledger-core/docs/reference/formats.md}. All
 * methods are pure and thread-safe.
 */
public final class KeyProofs {
    private KeyProofs() {}

    /** The hash of a subtree with one key: SHA-256 of a zero byte, the hashed key and SHA-256 of its value. */
    public static Hash leaf(Hash key, Hash valueHash) {
        return node(0, key, valueHash);
    }

    /** The hash of a subtree with several keys: SHA-256 of the byte 1 and the hashes of its children. */
    public static Hash branch(Hash zeros, Hash ones) {
        return node(1, zeros, ones);
    }

    private static Hash node(int prefix, Hash first, Hash second) {
        byte[] input = new byte[1 + 2 * Hash.SIZE];
        input[0] = (byte) prefix;
        first.copyTo(input, 1);
        second.copyTo(input, 1 + Hash.SIZE);
        return Sha256.hash(input);
    }

    /**
     * Computes the state root implied by an inclusion or exclusion proof. The claim is proven only if the result equals the
     * root in a final header, which the caller must check.
     *
     * @param key the hashed key
     * @param valueHash SHA-256 of the value, or empty to prove absence
     * @return the root, or empty if the proof does not match the key or the claim
     */
    public static Optional<Hash> root(KeyProof proof, Hash key, Optional<Hash> valueHash) {
        List<Hash> siblings = proof.siblings();
        Hash hash = endHash(proof.end(), key, valueHash, siblings.size());
        if (hash == null) {
            return Optional.empty();
        }
        int depth = siblings.size();
        for (Hash sibling : siblings) {
            depth--;
            hash = key.bit(depth) == 0 ? branch(hash, sibling) : branch(sibling, hash);
        }
        return Optional.of(hash);
    }

    private static Hash endHash(KeyProof.End end, Hash key, Optional<Hash> valueHash, int depth) {
        if (end instanceof KeyProof.Found) {
            return valueHash.map(hash -> leaf(key, hash)).orElse(null);
        }
        if (valueHash.isPresent()) {
            return null;
        }
        if (end instanceof KeyProof.Other other) {
            return commonBits(key, other.key()) >= depth && !other.key().equals(key)
                    ? leaf(other.key(), other.valueHash())
                    : null;
        }
        return Hash.ZERO;
    }

    /** The length of the common bit prefix of two hashed keys. */
    private static int commonBits(Hash first, Hash second) {
        int bits = 0;
        while (bits < KeyProof.MAX_SIBLINGS && first.bit(bits) == second.bit(bits)) {
            bits++;
        }
        return bits;
    }
}
