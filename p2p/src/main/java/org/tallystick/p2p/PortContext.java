package org.tallystick.p2p;

import java.util.Collection;

/**
 * The components shared by all ledgers of a port.
 *
 * @param knownHosts the configured addresses, and those of validators
 * @param memberHosts the addresses of other nodes that a ledger lists
 * @param links a live view of the established links
 */
record PortContext(
        IoThread io,
        TransportLimits limits,
        TransportTimings timings,
        PortBudgets budgets,
        KnownHosts knownHosts,
        KnownHosts memberHosts,
        Collection<PeerLink> links,
        Dialer dialer,
        ChannelHandshake handshake) {}
