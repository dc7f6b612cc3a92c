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
 * The last rejections of a ledger or of a port, for people; half of the places are for addresses of members. Logs a rejection once, and again when its
 * reason has changed or the node was connected in between. For any thread.
 */
final class RecentRejections {
    private static final Logger LOG = LoggerFactory.getLogger(RecentRejections.class);
    private static final int KEPT = 32;
    private static final int MAX_LOGGED = 256;

    private final PeerLog log;
    private final String owner;
    private final KnownHosts members;
    private final LongSupplier wallClock;
    private final Object lock = new Object();
    private final Deque<ConnectionRejection> ofMembers = new ArrayDeque<>(); // guarded by lock
    private final Deque<ConnectionRejection> ofStrangers = new ArrayDeque<>(); // guarded by lock
    private final Map<String, DisconnectReason> logged = new LinkedHashMap<>() { // guarded by lock
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, DisconnectReason> eldest) {
                    return size() > MAX_LOGGED;
                }
            };

    /** {@code owner} begins each line in the log. */
    RecentRejections(String owner, KnownHosts members, LongSupplier wallClock, LongSupplier nanoTime) {
        this.log = new PeerLog(LOG, nanoTime);
        this.owner = owner;
        this.members = members;
        this.wallClock = wallClock;
    }

    /** {@code node} is null if none has proven its key. I/O thread only. */
    void note(PeerLink link, NodeId node, Ending ending) {
        ConnectionRejection rejection = new ConnectionRejection(
                wallClock.getAsLong(),
                link.address(),
                Optional.ofNullable(node),
                ending.byUs(),
                ending.code(),
                ending.text());
        boolean first;
        boolean isOfMember = members.contains(link.remote().getAddress());
        Deque<ConnectionRejection> last = isOfMember ? ofMembers : ofStrangers;
        synchronized (lock) {
            if (last.size() == KEPT) {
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
            return Stream.concat(ofMembers.stream(), ofStrangers.stream())
                    .sorted(Comparator.comparingLong(ConnectionRejection::atMillis))
                    .toList();
        }
    }
}
