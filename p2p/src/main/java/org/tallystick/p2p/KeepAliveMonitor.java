package org.tallystick.p2p;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.tallystick.p2p.wire.Wire;

/**
 * Monitors the links that are up, with one timer for the port and a few times in each keep-alive interval. It pings silent
 * links and ends those that are dead or not read. It ends channels that get no credit, or whose node is no longer admitted.
 * I/O thread only.
 */
final class KeepAliveMonitor {
    private static final int ROUNDS_AN_INTERVAL = 4;

    private final IoThread io;
    private final TransportTimings timings;
    private final Collection<PeerLink> links;
    private final ChannelHandshake handshake;
    private final Duration round;
    private boolean planned;
    private long plannedFor;

    KeepAliveMonitor(IoThread io, TransportTimings timings, Collection<PeerLink> links, ChannelHandshake handshake) {
        this.io = io;
        this.timings = timings;
        this.links = links;
        this.handshake = handshake;
        Duration shortest =
                timings.keepAlive().compareTo(timings.writeStall()) < 0 ? timings.keepAlive() : timings.writeStall();
        this.round = shortest.dividedBy(ROUNDS_AN_INTERVAL);
    }

    /** There is a link to look after. */
    void begin() {
        if (!planned) {
            planned = true;
            plannedFor = io.now() + round.toNanos();
            io.schedule(round, this::look);
        }
    }

    private void look() {
        planned = false;
        long now = io.now();
        boolean wasHalted = now - plannedFor >= round.toNanos();
        if (!links.isEmpty()) {
            begin();
        }
        for (PeerLink link : List.copyOf(links)) {
            if (wasHalted) { // this process knows nothing of what its peers did in the meantime
                link.startClocks(now);
            }
            look(link, now);
            link.channels().all().stream().filter(PeerChannel::isUp).forEach(channel -> look(channel, now));
            handshake.review(link);
        }
    }

    private void look(PeerLink link, long now) {
        long silent = now - link.lastHeard();
        if (silent > timings.silence().toNanos()) {
            link.end(
                    DisconnectReason.SILENT,
                    "nothing heard for " + timings.silence().toMillis() + " ms");
        } else if (link.writer().stalledFor(now) > timings.writeStall().toNanos()) {
            link.cut(DisconnectReason.TOO_SLOW, stallText());
        } else if (silent > timings.keepAlive().toNanos() && link.askForLife(now, timings.keepAlive())) {
            link.send(Frames.control(
                    FrameType.PING, Wire.Ping.newBuilder().setNonce(now).build()));
        }
    }

    private void look(PeerChannel channel, long now) {
        if (channel.starvedFor(now) > timings.writeStall().toNanos()) {
            channel.end(DisconnectReason.TOO_SLOW, stallText());
        } else if (!channel.ledger().admits(channel.peer())) {
            channel.end(DisconnectReason.NOT_ADMITTED, "the ledger no longer admits node " + channel.peer());
        }
    }

    private String stallText() {
        return "it has not read for " + timings.writeStall().toMillis() + " ms";
    }
}
