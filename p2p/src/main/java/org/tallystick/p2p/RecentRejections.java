package org.tallystick.p2p;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.model.NodeId;
import org.tallystick.support.LogScope;
import org.tallystick.support.ThrottledLogger;

/**
 * The recent rejections of a ledger or port, for diagnostics. Half of the entries are reserved for member addresses.
 * In the log, the rejections of each member's address are counted apart, so that unknown hosts hide none. Thread-safe.
 */
final class RecentRejections {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RecentRejections.class);
    private static final int MAX_RETAINED = 32;

    private final ThrottledLogger log;
    private final String owner;
    private final KnownHosts members;
    private final LongSupplier wallClock;
    private final Object lock = new Object();
    private final Deque<ConnectionRejection> fromMembers = new ArrayDeque<>(); // guarded by lock
    private final Deque<ConnectionRejection> fromUnknownHosts = new ArrayDeque<>(); // guarded by lock

    /** {@code owner} is the prefix of each log line. */
    RecentRejections(String owner, KnownHosts members, LongSupplier wallClock, LogScope logScope) {
        this.log = LOG.in(logScope);
        this.owner = owner;
        this.members = members;
        this.wallClock = wallClock;
    }

    /** {@code node} is null if no node has authenticated. I/O thread only. */
    void record(PeerLink link, NodeId node, DisconnectCause disconnectCause) {
        ConnectionRejection rejection = new ConnectionRejection(
                wallClock.getAsLong(),
                link.address(),
                Optional.ofNullable(node),
                disconnectCause.byUs(),
                disconnectCause.code(),
                disconnectCause.text());
        boolean isOfMember = members.contains(link.remote().getAddress());
        Deque<ConnectionRejection> last = isOfMember ? fromMembers : fromUnknownHosts;
        synchronized (lock) {
            if (last.size() == MAX_RETAINED) {
                last.removeFirst();
            }
            last.addLast(rejection);
        }
        String format = rejection.byUs() ? "{}: rejected {} at {}: {}, {}" : "{}: rejected by {} at {}: {}, {}";
        String peer = rejection.peer().map(id -> id.shortHex()).orElse("a peer");
        log.about(isOfMember ? link.remote().getAddress().getHostAddress() : "unknown hosts")
                .warn(format, owner, peer, rejection.address(), rejection.code(), rejection.text());
    }

    List<ConnectionRejection> list() {
        synchronized (lock) {
            return Stream.concat(fromMembers.stream(), fromUnknownHosts.stream())
                    .sorted(Comparator.comparingLong(ConnectionRejection::atMillis))
                    .toList();
        }
    }
}
