package org.tallystick.p2p;

import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import org.tallystick.model.PublicKey;

/** An address or DNS name that a port's ledgers want to reach, with its {@link Dialer} state. I/O thread only. */
final class DialTarget {
    /** Unresolved for a host name. */
    final InetSocketAddress address;
    /** The ledgers that have it in their address books. */
    final Set<PeerSearch> searches = new LinkedHashSet<>();
    /** The port that last responded there, or null. Never set from a peer's claim, or one ledger could mislead another. */
    PublicKey port;
    /** Until when that mapping is trusted while the port is linked by another route. */
    long trustedUntil;
    /** The number of consecutive failures. */
    int failures;
    /** An attempt is in progress. */
    boolean dialling;
    /** The next attempt, or null. */
    Future<?> retry;
    /** The next attempt is delayed only because no ledger needed it urgently. */
    boolean relaxed;

    DialTarget(InetSocketAddress address) {
        this.address = address;
    }

    void cancelRetry() {
        if (retry != null) {
            retry.cancel(false);
            retry = null;
        }
    }
}
