package org.tallystick.p2p;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Inbound links without a channel. Bounds their number and the TLS handshakes that begin in a second, each of which
 * costs about a millisecond of processor time, and shares both fairly between networks (an IPv4 address, or 64 bits of an
 * IPv6 address). The load of a network is its connections here and its TLS handshakes that began lately. I/O thread only.
 */
final class PendingConnections {
    private static final long MAX_REST_NANOS = 100_000_000;

    /** The time in which a link that is up opens a channel, if it can. */
    private static final long CHANCE_NANOS = 2_000_000_000;

    private final IoThread io;
    private final int places;
    private final Duration memory;
    private final Map<PeerLink, Origin> networks = new LinkedHashMap<>(); // the oldest connection first
    private final Set<PeerLink> waiting = new LinkedHashSet<>(); // for TLS
    private final Map<ByteBuffer, Origin> origins = new HashMap<>();
    private boolean busy;

    /** A network and its load. */
    private static final class Origin {
        final ByteBuffer prefix;
        int load;

        Origin(ByteBuffer prefix) {
            this.prefix = prefix;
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
        byte[] address = connection.remote().getAddress().getAddress();
        Origin network = origins.computeIfAbsent(ByteBuffer.wrap(address, 0, Math.min(8, address.length)), Origin::new);
        networks.put(connection, network);
        network.load++;
        connection.awaitTurn(ready -> {
            if (networks.containsKey(ready) && waiting.add(ready)) {
                secureNext();
            }
        });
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
        lighten(networks.remove(connection));
    }

    /** Begins TLS with the network that has the lowest load. */
    private void secureNext() {
        if (busy || waiting.isEmpty()) {
            return;
        }
        busy = true;
        PeerLink next = Collections.min(waiting, Comparator.comparingInt(this::load));
        waiting.remove(next);
        Origin network = networks.get(next);
        network.load++;
        io.schedule(memory, () -> lighten(network));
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

    private int load(PeerLink connection) {
        return networks.get(connection).load;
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
            long merit = (hadItsChance ? -1 : progress) - ((long) entry.getValue().load << Integer.SIZE);
            if (merit < lowest) {
                lowest = merit;
                found = candidate;
            }
        }
        return found;
    }

    private void lighten(Origin network) {
        if (network != null && --network.load == 0) {
            origins.remove(network.prefix);
        }
    }
}
