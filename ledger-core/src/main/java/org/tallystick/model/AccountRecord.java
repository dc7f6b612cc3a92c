package org.tallystick.model;

import java.util.List;

/**
 * An account's keys, threshold and delegates. An account with only its initial key needs no record.
 *
 * @param keys the current keys: 1 to {@link #MAX_KEYS}, sorted ascending, without duplicates
 * @param threshold the number of signatures required, from 1 to the number of keys
 * @param delegates accounts that may jointly replace lost keys: at most {@link #MAX_DELEGATES}, sorted ascending, without
 *     duplicates
 */
public record AccountRecord(List<PublicKey> keys, int threshold, List<AccountId> delegates) {
    /** Maximum number of keys per account. */
    public static final int MAX_KEYS = 16;

    /** Maximum number of recovery delegates per account. */
    public static final int MAX_DELEGATES = 16;

    /** Checks order and bounds, and copies the lists. */
    public AccountRecord {
        keys = List.copyOf(keys);
        delegates = List.copyOf(delegates);
        if (keys.isEmpty() || keys.size() > MAX_KEYS || delegates.size() > MAX_DELEGATES) {
            throw new IllegalArgumentException("an account has 1 to 16 keys and at most 16 delegates");
        }
        if (threshold < 1 || threshold > keys.size()) {
            throw new IllegalArgumentException(
                    "threshold must be from 1 to the number of keys, " + keys.size() + ", not " + threshold);
        }
        requireAscending(keys, "keys");
        requireAscending(delegates, "delegates");
    }

    private static <T extends Comparable<T>> void requireAscending(List<T> list, String what) {
        for (int i = 1; i < list.size(); i++) {
            if (list.get(i - 1).compareTo(list.get(i)) >= 0) {
                throw new IllegalArgumentException("the " + what + " of an account must ascend, without duplicates");
            }
        }
    }
}
