package org.tallystick.cli.internal.node;

import org.tallystick.api.Ledger;
import org.tallystick.node.NodeSettings;

/** Opens a ledger in the test's JVM as {@code tallystick run} does. */
public final class StandaloneLedger {
    private StandaloneLedger() {}

    public static Ledger open(NodeSettings settings) {
        return RunCommand.open(settings, new StartProgress(line -> {}), health -> {});
    }
}
