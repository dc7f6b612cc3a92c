package org.tallystick.gateway;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.model.AccountId;
import org.tallystick.support.Experimental;

/**
 * Local names of accounts, which the block explorer and the CLI show and accept instead of ids. The names are not on the ledger,
 * so other nodes may use different ones. Immutable.
 *
 * @param accounts at most {@link #MAX_ENTRIES} distinct accounts, sorted by name. A name is a letter followed by at most 39
 *     letters, digits, dots, hyphens and underscores. It is not 8 or more hexadecimal digits, which could pass for an id
 */
@Experimental
public record AddressBook(Map<String, AccountId> accounts) {
    /** The maximum number of names. */
    public static final int MAX_ENTRIES = 1_000;

    private static final Pattern NAME = Pattern.compile("(?!\\p{XDigit}{8,}$)\\p{L}[\\p{L}0-9._-]{0,39}");

    /** The address book without names. */
    public static final AddressBook EMPTY = new AddressBook(Map.of());

    /**
     * Copies and validates the entries.
     *
     * @throws IllegalArgumentException if a name is invalid, an account has two names, or there are too many
     */
    public AddressBook {
        if (accounts.size() > MAX_ENTRIES) {
            throw new IllegalArgumentException("an address book has at most " + MAX_ENTRIES + " names");
        }
        accounts = Collections.unmodifiableMap(new TreeMap<>(accounts));
        Map<AccountId, String> names = new HashMap<>();
        accounts.forEach((name, account) -> {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("an account's name is a letter followed by at most 39 letters,"
                        + " digits, dots, hyphens and underscores, and does not look like an id; not " + name);
            }
            String other = names.put(Objects.requireNonNull(account, "account"), name);
            if (other != null) {
                throw new IllegalArgumentException(other + " and " + name + " are the same account; keep one name");
            }
        });
    }
}
