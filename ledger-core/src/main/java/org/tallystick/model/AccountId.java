package org.tallystick.model;

import java.util.Objects;

/**
 * The permanent id of an account. It is derived from the account's initial key and survives key rotation.
 *
 * @param hash the id's digest
 */
public record AccountId(Hash hash) implements Comparable<AccountId> {
    public AccountId {
        Objects.requireNonNull(hash, "hash");
    }

    /** Reads 64 hexadecimal digits. */
    public static AccountId fromHex(String hex) {
        return new AccountId(Hash.fromHex(hex));
    }

    @Override
    public int compareTo(AccountId other) {
        return hash.compareTo(other.hash);
    }

    @Override
    public String toString() {
        return hash.toHex();
    }

    // Hand-written: the generated version uses method handles, which are slow until the JVM is warm.
    @Override
    public boolean equals(Object other) {
        return other instanceof AccountId that && hash.equals(that.hash);
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }
}
