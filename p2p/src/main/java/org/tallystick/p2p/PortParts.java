package org.tallystick.p2p;

import java.util.Collection;

/**
 * What all ledgers of a port use.
 *
 * @param links those that are up, as they come and go
 */
record PortParts(
        IoThread io,
        TransportLimits limits,
        TransportTimings timings,
        PortBudgets budgets,
        KnownHosts knownHosts,
        Collection<PeerLink> links,
        Dialer dialer,
        ChannelHandshake handshake) {}
