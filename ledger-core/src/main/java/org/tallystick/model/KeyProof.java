package org.tallystick.model;

import java.util.List;
import java.util.Objects;

/**
 * A Merkle inclusion or exclusion proof for a state key. The proof is unique for a given state and key. See {@code KeyProofs}
 * for verification.
 *
 * @param end the node at the end of the key's bit path
 * @param siblings the sibling hashes along the path, bottom-up; {@link Hash#ZERO} for an empty subtree
 */
public record KeyProof(End end, List<Hash> siblings) {
    /** The maximum number of siblings: one per bit of a hashed key. */
    public static final int MAX_SIBLINGS = 8 * Hash.SIZE;

    /** Checks the number of siblings. */
    public KeyProof {
        Objects.requireNonNull(end, "end");
        siblings = List.copyOf(siblings);
        if (siblings.size() > MAX_SIBLINGS) {
            throw new IllegalArgumentException(
                    "a key proof has at most " + MAX_SIBLINGS + " siblings, not " + siblings.size());
        }
    }

    /** Where the path ends. */
    public sealed interface End {}

    /** The path ends in an empty subtree: the key is absent. */
    public record Nothing() implements End {}

    /** The path ends at the key's own leaf. */
    public record Found() implements End {}

    /**
     * At the only key of its subtree, which is another: the key has no value.
     *
     * @param key the hashed key of that leaf
     * @param valueHash SHA-256 of its value
     */
    public record Other(Hash key, Hash valueHash) implements End {
        /** Rejects null components. */
        public Other {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(valueHash, "valueHash");
        }
    }
}
