package org.tallystick.p2p;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.tallystick.support.BackgroundTask;

/**
 * Monitors established links several times per keep-alive interval, using one timer per port. Pings each link, and closes
 * those that are dead or whose peer has stopped reading. Closes channels that receive no credit, or whose node is no longer
 * admitted. I/O thread only.
 */
final class KeepAliveMonitor {
    private static final int CHECKS_PER_INTERVAL = 4;

    private final IoThread io;
    private final TransportTimings timings;
    private final Collection<PeerLink> links;
    private final ChannelHandshake handshake;
    private final Duration round;
    private final BackgroundTask task;
    private boolean scheduled;
    private long scheduledFor;

    KeepAliveMonitor(IoThread io, TransportTimings timings, Collection<PeerLink> links, ChannelHandshake handshake) {
        this.io = io;
        this.timings = timings;
        this.links = links;
        this.handshake = handshake;
        Duration shortest =
                timings.keepAlive().compareTo(timings.writeStall()) < 0 ? timings.keepAlive() : timings.writeStall();
        this.round = shortest.dividedBy(CHECKS_PER_INTERVAL);
        this.task = io.backgroundTask("monitors the peer connections", round).build(this::check);
    }

    /** Starts monitoring, now that there is a link. */
    void start() {
        if (!scheduled) {
            scheduled = true;
            scheduledFor = io.now() + round.toNanos();
            task.start(round);
        }
    }

    /** Checks all links, and returns the delay before the next round. */
    private Duration check() {
        long now = io.now();
        boolean wasHalted = now - scheduledFor >= round.toNanos();
        scheduledFor = now + round.toNanos();
        for (PeerLink link : List.copyOf(links)) {
            if (wasHalted) { // this process could not observe its peers while it was suspended
                link.resetTimers(now);
            }
            check(link, now);
            link.channels().all().stream().filter(PeerChannel::isUp).forEach(channel -> check(channel, now));
            handshake.review(link);
        }
        scheduled = !links.isEmpty();
        return scheduled ? round : BackgroundTask.UNTIL_WOKEN;
    }

    private void check(PeerLink link, long now) {
        long silent = now - link.lastReceived();
        if (silent > timings.silence().toNanos()) {
            link.end(
                    DisconnectReason.SILENT,
                    "nothing received for " + timings.silence().toMillis() + " ms");
        } else if (link.writer().stalledFor(now) > timings.writeStall().toNanos()) {
            link.abort(DisconnectReason.TOO_SLOW, stallText());
        } else if (link.shouldPing(now, timings.keepAlive())) {
            link.send(link.writer().keepAlivePing(now));
        }
    }

    private void check(PeerChannel channel, long now) {
        if (channel.starvedFor(now) > timings.writeStall().toNanos()) {
            channel.end(DisconnectReason.TOO_SLOW, stallText());
        } else if (!channel.ledger().admits(channel.peer())) {
            channel.end(DisconnectReason.NOT_ADMITTED, "the ledger no longer admits node " + channel.peer());
        }
    }

    private String stallText() {
        return "the peer has not read for " + timings.writeStall().toMillis() + " ms";
    }
}
