package org.tallystick.internal.execution.state;

import org.tallystick.codec.StateKeys;
import org.tallystick.model.Hash;

/** A state key with its precomputed hash. Equality is based on the hash. */
public record HashedKey(Hash hash, StateKey key) implements Comparable<HashedKey> {
    public static HashedKey of(StateKey key) {
        return new HashedKey(key.hash(), key);
    }

    public static HashedKey of(StateKey key, StateKeys.Hasher hasher) {
        return new HashedKey(hasher.hash(key.space(), key.key()), key);
    }

    /** Keeps hash maps fast under hash-flooding attacks. */
    @Override
    public int compareTo(HashedKey other) {
        return hash.compareTo(other.hash);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HashedKey that && hash.equals(that.hash);
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }
}
