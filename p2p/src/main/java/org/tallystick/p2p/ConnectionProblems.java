package org.tallystick.p2p;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/**
 * The current {@link ConnectionProblem problems} of one ledger's connections. A problem is recorded only for a node that has
 * proven its key and that the ledger lists, which also bounds their number. It expires unless a later attempt repeats it. I/O
 * thread only, except for {@link #list}.
 */
final class ConnectionProblems {
    private static final int MAX_SIBLING_PORTS = 64;

    private record Key(Kind kind, NodeId node) {}

    private record Observation(ConnectionProblem problem, long at) {}

    private final NodeId self;
    private final PeerTable peers;
    private final AddressBook book;
    private final TransportTimings timings;
    private final LongSupplier nanoTime;
    private final Map<Key, Observation> observations = new ConcurrentHashMap<>();

    /** The ports of an organisation's other hosts, which share its node key but do not host this ledger. */
    private final Set<PublicKey> siblingPorts = new HashSet<>();

    ConnectionProblems(
            NodeId self, PeerTable peers, AddressBook book, TransportTimings timings, LongSupplier nanoTime) {
        this.self = self;
        this.peers = peers;
        this.book = book;
        this.timings = timings;
        this.nanoTime = nanoTime;
    }

    void onUp(NodeId node) {
        observations.remove(new Key(Kind.OTHER_LEDGER, node));
        observations.remove(new Key(Kind.OTHER_VERSION, node));
    }

    void onEnded(PeerChannel channel, boolean wasUp, DisconnectCause cause) {
        NodeId node = channel.provenPeer();
        if (node == null) {
            return;
        }
        if (wasUp) {
            observations.remove(new Key(Kind.DUPLICATE_KEY, node));
        }
        if (cause.code() == DisconnectReason.WRONG_VERSION) {
            add(Kind.OTHER_VERSION, node, channel.link(), cause.asOutcome());
        } else if (cause.code() == DisconnectReason.SELF && node.equals(self)) {
            add(Kind.DUPLICATE_KEY, node, channel.link(), "has proven this node's key");
        } else if (cause.code() == DisconnectReason.KEY_IN_USE && cause.byUs()) {
            add(Kind.DUPLICATE_KEY, node, channel.link(), cause.text());
        } else if (cause.code() == DisconnectReason.KEY_IN_USE) {
            add(Kind.OWN_KEY_IN_USE, node, channel.link(), cause.text());
        }
    }

    /** A node has proven its key on a link that no ledger uses, and does not respond to this ledger's offer. */
    void onUnanswered(PeerLink link, NodeId node) {
        if (peers.get(node) != null) {
            if (siblingPorts.size() == MAX_SIBLING_PORTS) {
                siblingPorts.clear();
            }
            siblingPorts.add(link.port());
        } else if (!node.equals(self) && !siblingPorts.contains(link.port())) {
            add(Kind.OTHER_LEDGER, node, link, "");
        }
    }

    private void add(Kind kind, NodeId node, PeerLink link, String detail) {
        long now = nanoTime.getAsLong();
        observations.values().removeIf(observation -> isExpired(observation, now));
        if (node.equals(self) || peers.isEssential(node) || peers.isMember(node)) {
            ConnectionProblem problem = new ConnectionProblem(kind, Optional.of(node), link.address(), detail);
            observations.put(new Key(kind, node), new Observation(problem, now));
        }
    }

    /** A rejected peer tries again after {@code refusedRetry}, so a problem outlasts one missed attempt. */
    private boolean isExpired(Observation observation, long now) {
        Duration lifetime = timings.refusedRetry().multipliedBy(5).dividedBy(2);
        return now - observation.at() > lifetime.toNanos();
    }

    /** Thread-safe. */
    List<ConnectionProblem> list() {
        long now = nanoTime.getAsLong();
        List<ConnectionProblem> problems = new ArrayList<>();
        for (Observation observation : observations.values()) {
            if (!isExpired(observation, now) && !isWithdrawn(observation.problem())) {
                problems.add(observation.problem());
            }
        }
        Set<NodeId> reached = new HashSet<>();
        book.all().stream().filter(AddressBook.Entry::isConnected).forEach(entry -> reached.add(entry.node));
        book.all().forEach(entry -> problemAt(entry, reached).ifPresent(problems::add));
        problems.sort(Comparator.comparing(ConnectionProblem::address));
        return problems;
    }

    /** A peer that sends data has accepted this process. */
    private boolean isWithdrawn(ConnectionProblem problem) {
        PeerChannel channel = problem.node().map(peers::get).orElse(null);
        return problem.kind() == Kind.OWN_KEY_IN_USE
                && channel != null
                && channel.info().bytesReceived() > 0;
    }

    private Optional<ConnectionProblem> problemAt(AddressBook.Entry entry, Set<NodeId> reached) {
        Optional<NodeId> node = Optional.ofNullable(entry.node).or(() -> Optional.ofNullable(entry.claimant));
        String outcome = entry.outcome;
        AddressBook.DialFailure failure = entry.failure;
        DisconnectReason code = failure == null ? null : failure.code();
        if (outcome.isEmpty()
                || entry.isConnected()
                || code == DisconnectReason.SELF
                || (node.isEmpty() && !entry.isConfigured())) {
            return Optional.empty();
        }
        PeerChannel channel = node.map(peers::get).orElse(null);
        if (channel != null && (reached.contains(channel.peer()) || !isUnreachableSince(failure, channel))) {
            return Optional.empty();
        }
        // The wire version is compared before any node key is proven, so a mismatch is attributed to the address only.
        return Optional.of(
                code == DisconnectReason.WRONG_VERSION && entry.isConfigured()
                        ? new ConnectionProblem(Kind.OTHER_VERSION, Optional.empty(), entry.toString(), outcome)
                        : new ConnectionProblem(Kind.DIAL_FAILED, node, entry.toString(), outcome));
    }

    /** An earlier attempt proves nothing, since the node may not have been running yet. */
    private boolean isUnreachableSince(AddressBook.DialFailure failure, PeerChannel channel) {
        return failure != null
                && (failure.code() == null || failure.code() == DisconnectReason.HANDSHAKE_FAILED)
                && failure.at() - channel.upSince() > timings.connect().toNanos();
    }
}
