package org.tallystick.p2p;

import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import org.tallystick.model.PublicKey;

/** An address or a name that ledgers of a port want to reach, and what the {@link Dialer} knows of it. I/O thread only. */
final class DialTarget {
    /** Unresolved if it is a name. */
    final InetSocketAddress address;
    /** The ledgers that have it in their books. */
    final Set<PeerSearch> searches = new LinkedHashSet<>();
    /** The port that answered there last, or null. No peer's word sets it, or one ledger could mislead another. */
    PublicKey port;
    /** Until when that is believed while the link to the port was made in another way. */
    long believedUntil;
    /** Failures in a row. */
    int failures;
    /** An attempt is under way. */
    boolean dialling;
    /** The next attempt, or null. */
    Future<?> retry;
    /** The next attempt is late only because no ledger was in a hurry. */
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
