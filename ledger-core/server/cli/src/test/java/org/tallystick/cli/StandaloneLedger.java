package org.tallystick.cli;

import org.tallystick.api.Ledger;
import org.tallystick.node.NodeSettings;

/** Opens a ledger in the test's JVM as {@code tallystick run} does. */
final class StandaloneLedger {
    private StandaloneLedger() {}

    static Ledger open(NodeSettings settings) {
        return RunCommand.open(settings, new StartProgress(line -> {}), health -> {});
    }
}
