package org.tallystick.model;

import org.tallystick.internal.text.TextBounds;

/**
 * A contract id, which is also the contract's state namespace.
 *
 * @param name up to 64 lower-case letters, digits, dots and hyphens, starting with a letter
 */
public record ContractId(String name) implements Comparable<ContractId> {
    private static final int MAX = 64;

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
