package org.tallystick.p2p;

import java.net.InetAddress;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cache of the member addresses known to a port's ledgers. It is rebuilt only after a change, since every connection in a
 * flood queries it. I/O thread only.
 */
final class KnownHosts {
    private final Supplier<Stream<InetAddress>> source;
    private Set<InetAddress> hosts; // null after a change

    KnownHosts(Supplier<Stream<InetAddress>> source) {
        this.source = source;
    }

    boolean contains(InetAddress host) {
        if (hosts == null) {
            hosts = source.get().collect(Collectors.toSet());
        }
        return hosts.contains(host);
    }

    /** Invalidates the cache. */
    void changed() {
        hosts = null;
    }
}
