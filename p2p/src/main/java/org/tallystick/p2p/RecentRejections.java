package org.tallystick.p2p;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.NodeId;

/**
 * The recent rejections of a ledger or port, for diagnostics. Half of the entries are reserved for member addresses. A
 * rejection is logged once, and again if its reason changes or the node connected in between. Thread-safe.
 */
final class RecentRejections {
    private static final Logger LOG = LoggerFactory.getLogger(RecentRejections.class);
    private static final int MAX_RETAINED = 32;
    private static final int MAX_LOGGED = 256;

    private final PeerLog log;
    private final String owner;
    private final KnownHosts members;
    private final LongSupplier wallClock;
    private final Object lock = new Object();
    private final Deque<ConnectionRejection> fromMembers = new ArrayDeque<>(); // guarded by lock
    private final Deque<ConnectionRejection> fromUnknownHosts = new ArrayDeque<>(); // guarded by lock
    private final Map<String, DisconnectReason> logged = new LinkedHashMap<>() { // guarded by lock
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, DisconnectReason> eldest) {
                    return size() > MAX_LOGGED;
                }
            };

    /** {@code owner} is the prefix of each log line. */
    RecentRejections(String owner, KnownHosts members, LongSupplier wallClock, LongSupplier nanoTime) {
        this.log = new PeerLog(LOG, nanoTime);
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
        boolean first;
        boolean isOfMember = members.contains(link.remote().getAddress());
        Deque<ConnectionRejection> last = isOfMember ? fromMembers : fromUnknownHosts;
        synchronized (lock) {
            if (last.size() == MAX_RETAINED) {
                last.removeFirst();
            }
            last.addLast(rejection);
            String who = node == null ? hostOf(link) : node.toString();
            first = logged.put(who, rejection.code()) != rejection.code();
        }
        String format = rejection.byUs() ? "{}: rejected {} at {}: {}, {}" : "{}: rejected by {} at {}: {}, {}";
        String peer = rejection.peer().map(id -> id.shortHex()).orElse("a peer");
        if (first) {
            log.warn(isOfMember, format, owner, peer, rejection.address(), rejection.code(), rejection.text());
        } else {
            LOG.debug(format, owner, peer, rejection.address(), rejection.code(), rejection.text());
        }
    }

    private static String hostOf(PeerLink link) {
        return link.remote().getAddress().getHostAddress();
    }

    void onConnected(PeerLink link, NodeId peer) {
        synchronized (lock) {
            logged.remove(peer.toString());
            logged.remove(hostOf(link));
        }
    }

    List<ConnectionRejection> list() {
        synchronized (lock) {
            return Stream.concat(fromMembers.stream(), fromUnknownHosts.stream())
                    .sorted(Comparator.comparingLong(ConnectionRejection::atMillis))
                    .toList();
        }
    }
}
