package org.tallystick.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import org.tallystick.internal.common.text.TextBounds;

/**
 * A contract id, which is also the contract's state namespace.
 *
 * @param name up to 64 lower-case letters, digits, dots and hyphens, starting with a letter
 */
public record ContractId(String name) implements Comparable<ContractId> {
    private static final int MAX = 64;
    private static final String ACCOUNT_TAG = "tallystick/contr";

    /** Held, so that providers which the application adds or removes later have no effect. */
    private static final Provider SUN = Security.getProvider("SUN");

    /** Validates the name. */
    public ContractId {
        if (!isWellFormed(name)) {
            throw new IllegalArgumentException(
                    "a contract id is a lower-case letter followed by at most 63 of a-z, 0-9,"
                            + " '.', '-'; this is not: " + TextBounds.quoted(name, MAX));
        }
    }

    private static boolean isWellFormed(String name) {
        boolean good = !name.isEmpty() && name.length() <= MAX && isLetter(name.charAt(0));
        for (int i = 1; good && i < name.length(); i++) {
            char c = name.charAt(i);
            good = isLetter(c) || (c >= '0' && c <= '9') || c == '.' || c == '-';
        }
        return good;
    }

    private static boolean isLetter(char c) {
        return c >= 'a' && c <= 'z';
    }

    /**
     * Returns the contract's account: the sender of the calls that it makes, and the holder of its tokens. The account never has
     * keys, and is the same for all versions. Its id is the SHA-256 of the ASCII string {@code tallystick/contr} and the name,
     * prefixed by its length in two bytes.
     */
    public AccountId account() {
        String message = ACCOUNT_TAG + '\0' + (char) name.length() + name;
        try {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256", SUN);
            return new AccountId(Hash.of(sha256.digest(message.getBytes(StandardCharsets.US_ASCII))));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public int compareTo(ContractId other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }

    // Hand-written: the generated version uses method handles, which are slow until the JVM is warm.
    @Override
    public boolean equals(Object other) {
        return other instanceof ContractId that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
