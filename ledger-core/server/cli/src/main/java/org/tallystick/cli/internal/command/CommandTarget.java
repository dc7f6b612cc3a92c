package org.tallystick.cli.internal.command;

import java.time.Duration;
import java.util.Optional;

/** The target of commands on the control socket: a single node, a multi-tenant host or a development network. */
public interface CommandTarget {
    /**
     * Returns the ledger that a command acts on, or throws with a usage hint.
     *
     * @param timeout how long to wait for a tenant that is not open yet
     */
    RunningNode node(Optional<String> tenant, Duration timeout) throws InterruptedException;

    /** The host; throws for a single node. */
    RunningHost asHost();
}
