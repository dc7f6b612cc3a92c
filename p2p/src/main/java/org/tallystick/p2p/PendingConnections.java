package org.tallystick.p2p;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Inbound links without a channel. Bounds their number and the TLS handshakes that begin in a second, each of which
 * costs about a millisecond of processor time, and shares both fairly between networks: first between the widest ones, then
 * between the narrower ones in each. The load of a network is its connections here, and those that began TLS and left lately.
 * Wider networks are compared only by their use of what is being shared, places or handshakes. Otherwise one address could
 * burden its neighbours in a way that never costs it a place or a turn itself. I/O thread only.
 */
final class PendingConnections {
    private static final long MAX_REST_NANOS = 100_000_000;

    /** The time in which a link that is up opens a channel, if it can. */
    private static final long CHANCE_NANOS = 2_000_000_000;

    /** The prefixes /16, /24 and /32. */
    private static final List<Integer> IPV4_PREFIX_BYTES = List.of(2, 3, 4);

    /** A provider (/32), a site (/48) and a link (/64). */
    private static final List<Integer> IPV6_PREFIX_BYTES = List.of(4, 6, 8);

    /** Three loads and a link's progress fit into one number with this many bits each. */
    private static final int BITS = 15;

    private final IoThread io;
    private final int places;
    private final Duration memory;
    private final Map<PeerLink, Origin> networks = new LinkedHashMap<>(); // the oldest connection first
    private final Set<PeerLink> waiting = new LinkedHashSet<>(); // for TLS
    private final Set<PeerLink> begun = new HashSet<>(); // with TLS
    private final Map<Prefix, Origin> origins = new HashMap<>();
    private boolean busy;

    private record Prefix(boolean isIpv6, ByteBuffer bytes) {}

    /** A network and its load, which includes that of the narrower ones in it. */
    private static final class Origin {
        final Prefix prefix;
        final Origin wider; // null for the widest
        int load;
        int connections; // the part of the load that is here
        int handshakes; // the part of the load that has begun TLS

        Origin(Prefix prefix, Origin wider) {
            this.prefix = prefix;
            this.wider = wider;
        }

        /** Orders the narrowest networks by some use of the widest one that they are in, then of the next, then by their load. */
        long rank(ToIntFunction<Origin> use) {
            long ofWider = (capped(use.applyAsInt(wider.wider)) << BITS) + capped(use.applyAsInt(wider));
            return (ofWider << BITS) + capped(load);
        }

        private static long capped(int count) {
            return Math.min(count, (1 << BITS) - 1);
        }

        void forThisAndWider(Consumer<Origin> change) {
            for (Origin network = this; network != null; network = network.wider) {
                change.accept(network);
            }
        }
    }

    PendingConnections(IoThread io, int places, Duration memory) {
        this.io = io;
        this.places = places;
        this.memory = memory;
    }

    /** Always has a place; if need be that of the network with the highest load: a silent connection, or the oldest. */
    void add(PeerLink connection) {
        if (networks.size() >= places) {
            evict(leastDeserving());
        }
        networks.put(connection, burden(connection.remote().getAddress()));
        connection.awaitTurn(ready -> {
            if (networks.containsKey(ready) && waiting.add(ready)) {
                secureNext();
            }
        });
    }

    /** Adds one to the load of each network of an address, and returns the narrowest. */
    private Origin burden(InetAddress address) {
        boolean isIpv6 = address instanceof Inet6Address;
        byte[] bytes = address.getAddress();
        Origin network = null;
        for (int length : isIpv6 ? IPV6_PREFIX_BYTES : IPV4_PREFIX_BYTES) {
            Origin wider = network;
            network = origins.computeIfAbsent(
                    new Prefix(isIpv6, ByteBuffer.wrap(bytes, 0, length)), prefix -> new Origin(prefix, wider));
            network.load++;
            network.connections++;
        }
        return network;
    }

    /** Which removes it. Only a link that is up gets a reason, as a flood would fill the list of rejections. */
    private static void evict(PeerLink link) {
        String text = "closed in favour of another connection";
        if (link.isUp()) {
            link.end(DisconnectReason.FULL, text);
        } else {
            link.cut(null, text);
        }
    }

    /** The link has a channel or has ended, or was never here. */
    void remove(PeerLink connection) {
        waiting.remove(connection);
        Origin network = networks.remove(connection);
        if (network == null) {
            return;
        }
        network.forThisAndWider(each -> each.connections--);
        if (begun.remove(connection)) {
            io.schedule(memory, () -> network.forThisAndWider(this::forgetHandshake));
        } else {
            network.forThisAndWider(this::lighten);
        }
    }

    /** Begins TLS with the network that has the lowest load. */
    private void secureNext() {
        if (busy || waiting.isEmpty()) {
            return;
        }
        busy = true;
        PeerLink next = Collections.min(
                waiting, Comparator.comparingLong(link -> networks.get(link).rank(network -> network.handshakes)));
        waiting.remove(next);
        if (begun.add(next)) {
            networks.get(next).forThisAndWider(network -> network.handshakes++);
        }
        // A slow machine gets more time, as a validator would wait behind all handshakes that it has not come to.
        Duration turn = Duration.ofSeconds(1).dividedBy(places);
        long due = io.now() + turn.toNanos();
        io.schedule(turn, () -> io.afterParallel(() -> endTurn(io.now() - due)));
        next.secure();
    }

    /** In a flood, a machine that is late rests from TLS, or it could not accept as fast as connections come. */
    private void endTurn(long lateNanos) {
        long rest = networks.size() < places ? 0 : Math.min(8 * lateNanos, MAX_REST_NANOS);
        io.schedule(Duration.ofNanos(rest), () -> {
            busy = false;
            secureNext();
        });
    }

    /** Runs for each connection of a flood, while a validator waits behind them to be accepted; so it looks nothing up. */
    private PeerLink leastDeserving() {
        PeerLink found = null;
        long lowest = Long.MAX_VALUE;
        long now = io.now();
        for (Map.Entry<PeerLink, Origin> entry : networks.entrySet()) {
            PeerLink candidate = entry.getKey();
            @SuppressWarnings("EnumOrdinal") // stages are in their order
            int progress = 2 * candidate.stage().ordinal() + Long.signum(candidate.bytesReceived());
            boolean hadItsChance = candidate.unusedFor(now) > CHANCE_NANOS;
            long rank = entry.getValue().rank(network -> network.connections);
            long merit = (hadItsChance ? -1 : progress) - (rank << BITS);
            if (merit < lowest) {
                lowest = merit;
                found = candidate;
            }
        }
        return found;
    }

    private void forgetHandshake(Origin network) {
        network.handshakes--;
        lighten(network);
    }

    private void lighten(Origin network) {
        if (--network.load == 0) {
            origins.remove(network.prefix);
        }
    }
}
