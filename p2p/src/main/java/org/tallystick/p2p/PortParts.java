package org.tallystick.p2p;

/** What all ledgers of a port use. */
record PortParts(
        IoThread io,
        TransportLimits limits,
        TransportTimings timings,
        PortBudgets budgets,
        KnownHosts knownHosts,
        Dialer dialer,
        ChannelHandshake handshake) {}
