package org.tallystick.internal.contract;

import java.util.List;

/** Rules for release names and version numbers. They affect receipts, so they change only with the protocol version. */
public final class ReleaseRules {
    /** Built-in contracts that can be enabled only in the genesis. */
    private static final List<String> FROM_GENESIS =
            List.of("batch", "fees", "governance", "members", "registry", "staking");

    /** These can be added after genesis, but from then on also change only with the protocol version. */
    private static final List<String> ADDED_ONCE =
            List.of("access", "accounts", "approvals", "attachments", "bridge", "token");

    private ReleaseRules() {}

    /** Returns whether a name is reserved for a built-in contract. */
    public static boolean isBuiltIn(String name) {
        return FROM_GENESIS.contains(name) || ADDED_ONCE.contains(name);
    }

    /** Returns whether a release without code can activate this version. */
    public static boolean canBeAdded(String name, int version) {
        return ADDED_ONCE.contains(name) && version == 1;
    }
}
