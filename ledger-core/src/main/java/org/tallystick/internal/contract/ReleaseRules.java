package org.tallystick.internal.contract;

import java.util.List;

/** The names and numbers that a release can have. The answers decide receipts, so they change only with the protocol. */
public final class ReleaseRules {
    /** The most versions of one contract, so that their list fits a value of the state. */
    public static final int MAX_VERSIONS = 1_000;

    /** The built-in contracts that a ledger has from its genesis or never. */
    private static final List<String> FROM_GENESIS =
            List.of("batch", "fees", "governance", "members", "registry", "staking");

    /** A ledger may add these later, but then they too change only with the protocol. */
    private static final List<String> ADDED_ONCE =
            List.of("access", "accounts", "approvals", "attachments", "bridge", "token");

    private ReleaseRules() {}

    /** Whether a name is that of a contract of the library, which no code can take. */
    public static boolean isBuiltIn(String name) {
        return FROM_GENESIS.contains(name) || ADDED_ONCE.contains(name);
    }

    /** Whether a release without code can bring this version into force. */
    public static boolean canBeAdded(String name, int version) {
        return ADDED_ONCE.contains(name) && version == 1;
    }
}
