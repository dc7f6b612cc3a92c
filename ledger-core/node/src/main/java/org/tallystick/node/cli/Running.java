package org.tallystick.node.cli;

import java.time.Duration;
import java.util.Optional;

/** What a process serves through its control socket: one ledger, or a host of many. */
sealed interface Running permits RunningNode, RunningHost {
    /**
     * The ledger on which a command acts; throws a failure that says what to type instead.
     *
     * @param patience how long to wait for a tenant that is not open yet
     */
    RunningNode node(Optional<String> tenant, Duration patience) throws InterruptedException;

    /** The host; throws for a single node. */
    RunningHost asHost();
}
