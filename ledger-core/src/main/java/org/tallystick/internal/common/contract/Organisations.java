package org.tallystick.internal.common.contract;

import java.util.stream.Stream;

/** Rules about the set of member organisations, for the members contract and the node. */
public final class Organisations {
    private Organisations() {}

    /**
     * Returns whether a ledger with these members has more than one party. The organisation with the empty name does not count:
     * every ledger has it, for the nodes and accounts that its founders have listed in the genesis.
     */
    public static boolean isShared(Stream<String> names) {
        return names.filter(name -> !name.isEmpty()).count() > 1;
    }
}
