package org.tallystick.internal.common.contract;

import java.util.List;
import java.util.stream.Stream;

/** Rules for release names and version numbers. They affect receipts, so they change only with the protocol version. */
public final class ReleaseRules {
    /** Built-in contracts that can be enabled only in the genesis. */
    private static final List<String> FROM_GENESIS =
            List.of("batch", "fees", "governance", "members", "registry", "staking");

    /** These can be added after genesis, but from then on also change only with the protocol version. */
    private static final List<String> ADDED_ONCE =
            List.of("access", "accounts", "approvals", "attachments", "bridge", "kv", "log", "token");

    private ReleaseRules() {}

    /** Returns whether a name is reserved for a built-in contract. */
    public static boolean isBuiltIn(String name) {
        return FROM_GENESIS.contains(name) || ADDED_ONCE.contains(name);
    }

    /** Returns the names that are reserved for built-in contracts. */
    public static List<String> builtInNames() {
        return Stream.concat(FROM_GENESIS.stream(), ADDED_ONCE.stream()).toList();
    }

    /** Says that a ledger lacks a contract, and how to add it if it is built in. */
    public static String describeMissing(String name) {
        String missing = "the ledger lists no contract " + name;
        return ADDED_ONCE.contains(name)
                ? missing + "; governors can activate it with Release.builtIn, or with: tallystick propose call"
                        + " registry Release name=" + name + " version=1 height=0"
                : missing;
    }

    /** Returns whether a release without code can activate this version. */
    public static boolean canBeAdded(String name, int version) {
        return ADDED_ONCE.contains(name) && version == 1;
    }
}
