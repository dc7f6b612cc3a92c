package org.tallystick.p2p;

import java.net.InetAddress;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses that the ledgers of a port know as those of members. They are collected only after a change, since each
 * connection of a flood asks. I/O thread only.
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

    /** The source has other addresses now. */
    void changed() {
        hosts = null;
    }
}
