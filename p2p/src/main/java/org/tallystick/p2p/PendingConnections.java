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
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.tallystick.support.BackgroundTask;

/**
 * Admission control for inbound links without a channel. It limits their number and the rate of TLS handshakes, each of which
 * costs about a millisecond of CPU time. Both are shared fairly between subnets, hierarchically from the widest prefix.
 *
 * <p>A subnet's load is its pending connections plus those that recently started TLS and left. Wider subnets are compared only
 * by their use of the contested resource, slots or handshakes. Otherwise one address could penalize its neighbours at no cost
 * to itself. I/O thread only.
 */
final class PendingConnections {
    private static final long MAX_PAUSE_NANOS = 100_000_000;

    /** The grace period for an established link to open a channel. */
    private static final long GRACE_NANOS = 2_000_000_000;

    /** The pending offers of all links together, which take about 300 bytes each. */
    static final int MAX_OFFERS = 8 * PeerPort.MAX_LEDGERS;

    /** The prefixes /16, /24 and /32. */
    private static final List<Integer> IPV4_PREFIX_BYTES = List.of(2, 3, 4);

    /** A provider (/32), a site (/48) and a link (/64). */
    private static final List<Integer> IPV6_PREFIX_BYTES = List.of(4, 6, 8);

    /** The bits per field when three loads and a link's progress are packed into one number. */
    private static final int BITS = 15;

    private final IoThread io;
    private final int capacity;
    private final Duration loadWindow;
    private final Map<PeerLink, Subnet> networks = new LinkedHashMap<>(); // the oldest connection first
    private final Set<PeerLink> waiting = new LinkedHashSet<>(); // for TLS
    private final Set<PeerLink> handshaking = new HashSet<>(); // with TLS
    private final Map<Prefix, Subnet> subnets = new HashMap<>();
    private final Duration interval; // the minimum time between two handshakes
    private final BackgroundTask handshakeTask;

    private record Prefix(boolean isIpv6, ByteBuffer bytes) {}

    /** A subnet and its load, including the load of its nested subnets. */
    private static final class Subnet {
        final Prefix prefix;
        final Subnet wider; // null for the widest
        int load;
        int connections; // the part of the load from currently pending connections
        int handshakes; // the part of the load that has started TLS

        Subnet(Prefix prefix, Subnet wider) {
            this.prefix = prefix;
            this.wider = wider;
        }

        /**
         * Ranks a narrowest subnet by the given usage metric of its widest enclosing subnet, then of the next, then by its own
         * load.
         */
        long rank(ToIntFunction<Subnet> use) {
            long ofWider = (capped(use.applyAsInt(wider.wider)) << BITS) + capped(use.applyAsInt(wider));
            return (ofWider << BITS) + capped(load);
        }

        private static long capped(int count) {
            return Math.min(count, (1 << BITS) - 1);
        }

        void forThisAndWider(Consumer<Subnet> change) {
            for (Subnet network = this; network != null; network = network.wider) {
                change.accept(network);
            }
        }
    }

    PendingConnections(IoThread io, int capacity, Duration loadWindow) {
        this.io = io;
        this.capacity = capacity;
        this.loadWindow = loadWindow;
        this.interval = Duration.ofSeconds(1).dividedBy(capacity);
        this.handshakeTask = io.backgroundTask("starts TLS handshakes", Duration.ofNanos(MAX_PAUSE_NANOS))
                .buildAsync(this::secureNext);
    }

    /** Adds a link. If no slot is free, evicts a silent or the oldest connection of the most loaded subnet. */
    void add(PeerLink connection) {
        if (networks.size() >= capacity) {
            evict(evictionCandidate());
        }
        networks.put(connection, addLoad(connection.remote().getAddress()));
        connection.deferTls(ready -> {
            if (networks.containsKey(ready) && waiting.add(ready)) {
                handshakeTask.wake();
            }
        });
    }

    /** Increments the load of each subnet that contains the address, and returns the narrowest. */
    private Subnet addLoad(InetAddress address) {
        boolean isIpv6 = address instanceof Inet6Address;
        byte[] bytes = address.getAddress();
        Subnet network = null;
        for (int length : isIpv6 ? IPV6_PREFIX_BYTES : IPV4_PREFIX_BYTES) {
            Subnet wider = network;
            network = subnets.computeIfAbsent(
                    new Prefix(isIpv6, ByteBuffer.wrap(bytes, 0, length)), prefix -> new Subnet(prefix, wider));
            network.load++;
            network.connections++;
        }
        return network;
    }

    /** Closes and thereby removes a link. Only an established link gets a reason, as a flood would fill the list of rejections. */
    private static void evict(PeerLink link) {
        String text = "closed in favour of another connection";
        if (link.isUp()) {
            link.end(DisconnectReason.FULL, text);
        } else {
            link.abort(null, text);
        }
    }

    /** Called after any link has received an offer. Above {@link #MAX_OFFERS}, evicts the link that has the most. */
    void onOffer(PeerLink link) {
        ToIntFunction<PeerLink> offers = pending -> pending.channels().offerCount();
        if (networks.containsKey(link)
                && networks.keySet().stream().mapToInt(offers).sum() > MAX_OFFERS) {
            PeerLink largest = Collections.max(networks.keySet(), Comparator.comparingInt(offers));
            evict(largest);
            largest.channels().dropOffers(); // its socket stays open for the goodbye
        }
    }

    /** Removes a link that has gained a channel or closed; unknown links are allowed. */
    void remove(PeerLink connection) {
        waiting.remove(connection);
        Subnet network = networks.remove(connection);
        if (network == null) {
            return;
        }
        network.forThisAndWider(each -> each.connections--);
        if (handshaking.remove(connection)) {
            io.schedule(loadWindow, () -> network.forThisAndWider(this::expireHandshake));
        } else {
            network.forThisAndWider(this::removeLoad);
        }
    }

    /** Starts TLS for the least loaded subnet. The round lasts until the next handshake may start. */
    private CompletableFuture<Duration> secureNext() {
        if (waiting.isEmpty()) {
            return CompletableFuture.completedFuture(BackgroundTask.UNTIL_WOKEN);
        }
        PeerLink next = Collections.min(
                waiting, Comparator.comparingLong(link -> networks.get(link).rank(network -> network.handshakes)));
        waiting.remove(next);
        if (handshaking.add(next)) {
            networks.get(next).forThisAndWider(network -> network.handshakes++);
        }
        // A slow machine gets more time, or a validator would queue behind all its unprocessed handshakes.
        long due = io.now() + interval.toNanos();
        CompletableFuture<Void> intervalEnd = io.after(interval);
        next.secure();
        return intervalEnd
                .thenRunAsync(() -> {}, io::inParallel) // waits for the work that is already queued there
                .thenComposeAsync(unused -> io.after(pauseAfter(io.now() - due)), io::execute)
                .thenApply(unused -> Duration.ZERO);
    }

    /** In a flood, a lagging machine pauses TLS so that it can keep up with accepting connections. */
    private Duration pauseAfter(long lateNanos) {
        return Duration.ofNanos(networks.size() < capacity ? 0 : Math.min(8 * lateNanos, MAX_PAUSE_NANOS));
    }

    /** Avoids lookups: during a flood this runs for every connection, while a validator waits behind them to be accepted. */
    private PeerLink evictionCandidate() {
        PeerLink found = null;
        long lowest = Long.MAX_VALUE;
        long now = io.now();
        for (Map.Entry<PeerLink, Subnet> entry : networks.entrySet()) {
            PeerLink candidate = entry.getKey();
            @SuppressWarnings("EnumOrdinal") // stages are declared in order
            int progress = 2 * candidate.stage().ordinal() + Long.signum(candidate.bytesReceived());
            boolean graceExpired = candidate.unusedFor(now) > GRACE_NANOS;
            long rank = entry.getValue().rank(network -> network.connections);
            long merit = (graceExpired ? -1 : progress) - (rank << BITS);
            if (merit < lowest) {
                lowest = merit;
                found = candidate;
            }
        }
        return found;
    }

    private void expireHandshake(Subnet network) {
        network.handshakes--;
        removeLoad(network);
    }

    private void removeLoad(Subnet network) {
        if (--network.load == 0) {
            subnets.remove(network.prefix);
        }
    }
}
