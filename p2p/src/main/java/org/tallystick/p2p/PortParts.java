package org.tallystick.p2p;

import java.util.Collection;

/**
 * What all ledgers of a port use.
 *
 * @param knownHosts the addresses that were given, and those of validators
 * @param memberHosts the addresses of other nodes that a ledger lists
 * @param links those that are up, as they come and go
 */
record PortParts(
        IoThread io,
        TransportLimits limits,
        TransportTimings timings,
        PortBudgets budgets,
        KnownHosts knownHosts,
        KnownHosts memberHosts,
        Collection<PeerLink> links,
        Dialer dialer,
        ChannelHandshake handshake) {}
