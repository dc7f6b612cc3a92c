package org.tallystick.p2p;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.model.NodeId;

/**
 * A ledger's peer addresses: configured ones, those that configured names resolve to, and a bounded number discovered from
 * peers. I/O thread only, except for {@link #attempts}.
 *
 * <p>The capacity for discovered addresses is shared fairly among nodes, since one node can listen on any number of them.
 */
final class AddressBook {
    /** The outcome for an address whose link carries this ledger's channel. */
    static final String CONNECTED = "connected";

    private static final int MAX_ATTEMPTS = 32;

    /** A validator with at most this many addresses retains them all, even while they fail. */
    private static final int MAX_RETAINED_PER_VALIDATOR = 4;

    private final int maxLearned;
    private final Predicate<NodeId> essential;
    private final Consumer<Entry> onRemoved;
    private final Map<InetSocketAddress, Entry> entries = new ConcurrentHashMap<>();

    AddressBook(int maxLearned, Predicate<NodeId> essential, Consumer<Entry> onRemoved) {
        this.essential = essential;
        this.onRemoved = onRemoved;
        this.maxLearned = maxLearned;
    }

    void addConfigured(String host, int port) {
        Entry entry = entries.computeIfAbsent(address(host, port), Entry::new);
        entry.source = entry;
    }

    /** Records a name's current addresses as configured. Its previous addresses count as discovered. */
    List<Entry> addResolved(Entry name, List<InetAddress> addresses) {
        all().stream().filter(entry -> entry.source == name && entry != name).forEach(entry -> entry.source = null);
        List<Entry> found = new ArrayList<>();
        for (InetAddress address : addresses.subList(0, Math.min(maxLearned, addresses.size()))) {
            InetSocketAddress full = new InetSocketAddress(address, name.address.getPort());
            Entry entry = entries.computeIfAbsent(full, Entry::new);
            entry.source = entry.source == null ? name : entry.source;
            found.add(entry);
        }
        evictFor(0, Optional.empty());
        return found;
    }

    /** The result of the last attempt at each configured address. Thread-safe. */
    List<String> attempts() {
        return all().stream()
                .filter(entry -> entry.isConfigured() && !entry.outcome.isEmpty())
                .map(entry -> entry + ": " + entry.outcome)
                .sorted()
                .limit(MAX_ATTEMPTS)
                .toList();
    }

    /** The configured hosts. */
    Stream<InetAddress> configuredHosts() {
        return all().stream()
                .filter(entry -> entry.isConfigured() && !entry.address.isUnresolved())
                .map(entry -> entry.address.getAddress());
    }

    /** The entry of an address, or null. */
    Entry get(InetSocketAddress address) {
        return entries.get(address);
    }

    /** Returns or creates the entry for an address that a peer advertised; null if that peer's share is full. */
    Entry learn(String host, int port, NodeId advertisedBy) {
        InetSocketAddress address = address(host, port);
        if (!entries.containsKey(address) && evictFor(1, Optional.of(advertisedBy))) {
            entries.computeIfAbsent(address, Entry::new).advertisedBy = advertisedBy;
        }
        return entries.get(address);
    }

    void remove(Entry entry) {
        entries.remove(entry.address);
        onRemoved.accept(entry);
    }

    /** A live view of all entries. */
    Collection<Entry> all() {
        return entries.values();
    }

    /**
     * Tries to free capacity for more addresses by evicting failing ones, and those of nodes that have more than the owner. The
     * largest owner loses first, starting with addresses that were never reached.
     */
    private boolean evictFor(int more, Optional<NodeId> owner) {
        List<Entry> learned =
                all().stream().filter(entry -> !entry.isConfigured()).toList();
        int excess = learned.size() + more - maxLearned;
        if (excess <= 0) {
            return true;
        }
        Map<Optional<NodeId>, Long> held = learned.stream().collect(groupingBy(Entry::owner, counting()));
        long heldByPayer = owner.isPresent() ? held.getOrDefault(owner, 0L) : Long.MAX_VALUE;
        Set<NodeId> kept = validatorsWithFewOf(learned);
        List<Entry> yielding = learned.stream()
                .filter(entry -> !kept.contains(entry.node))
                .filter(entry -> entry.failures > 0 || held.get(entry.owner()) > heldByPayer)
                .sorted(Comparator.comparing((Entry entry) -> -held.get(entry.owner()))
                        .thenComparing(entry -> entry.reached)
                        .thenComparing(entry -> -entry.failures))
                .limit(excess)
                .toList();
        yielding.forEach(this::remove);
        return yielding.size() == excess;
    }

    private Set<NodeId> validatorsWithFewOf(List<Entry> learned) {
        Map<NodeId, Long> counts = learned.stream()
                .filter(entry -> entry.node != null)
                .collect(groupingBy(entry -> entry.node, counting()));
        Set<NodeId> nodes = new HashSet<>(counts.keySet());
        nodes.removeIf(node -> counts.get(node) > MAX_RETAINED_PER_VALIDATOR || !essential.test(node));
        return nodes;
    }

    /**
     * Whether an advertised address may be dialled. It must be an IP literal, so that peers cannot trigger DNS lookups, and
     * neither multicast nor wildcard. Loopback and link-local addresses are accepted only from a peer in that scope.
     */
    static boolean acceptable(String host, int port, InetAddress from) {
        InetAddress address = dialable(host, port) ? literal(host) : null;
        return address != null
                && (!address.isLoopbackAddress() || from.isLoopbackAddress())
                && (!address.isLinkLocalAddress() || from.isLinkLocalAddress());
    }

    /** Whether it is a unicast IP literal. */
    static boolean dialable(String host, int port) {
        InetAddress address = literal(host);
        return port >= 1
                && port <= 65_535
                && address != null
                && !address.isAnyLocalAddress()
                && !address.isMulticastAddress();
    }

    private static InetAddress literal(String host) {
        if (!NetUtil.isValidIpV4Address(host) && !NetUtil.isValidIpV6Address(host)) {
            return null;
        }
        try {
            return InetAddress.getByName(host); // no DNS lookup
        } catch (UnknownHostException e) {
            return null;
        }
    }

    /** Unresolved unless the host is an IP literal. */
    static InetSocketAddress address(String host, int port) {
        InetAddress literal = literal(host);
        return literal == null ? InetSocketAddress.createUnresolved(host, port) : new InetSocketAddress(literal, port);
    }

    /** A failed attempt; {@code code} is null if the connection broke, and {@code at} is in monotonic nanoseconds. */
    record DialFailure(DisconnectReason code, long at) {}

    /** An address, or a name with a port, and its dialling state. All of that state is eventually re-checked. */
    static final class Entry {
        /** Unresolved for a host name, which only resolves to other entries. */
        final InetSocketAddress address;
        /** The configured entry from which it derives, possibly itself; null for a discovered one. */
        volatile Entry source;
        /** The human-readable result of the last attempt; empty for a name that has addresses. */
        volatile String outcome = "no response yet";
        /** The last failure to establish a link; null once there is one. */
        volatile DialFailure failure;
        /** The peer from which it was learned, or null. */
        NodeId advertisedBy;
        /** The node that last responded there, or null. */
        volatile NodeId node;
        /** Until when that mapping is trusted, although the node is connected by another route. */
        long trustedUntil;
        /** Whether any node has ever responded there. */
        boolean reached;
        /** The node that last claimed to listen there, or null. */
        volatile NodeId claimant;
        /** Whether an essential node was reached there, or claimed the address. */
        boolean needed;
        /** The number of consecutive failures. */
        int failures;
        /** Consecutive short-lived channels on one link. */
        int rejections;
        /** The addresses that the host name last resolved to. */
        List<InetAddress> resolved = List.of();
        /** The next scheduled channel offer, or null. */
        Future<?> retry;

        Entry(InetSocketAddress address) {
            this.address = address;
        }

        boolean isConnected() {
            return outcome.equals(CONNECTED);
        }

        boolean isConfigured() {
            return source != null;
        }

        /** The node whose quota it counts against: the one that listens there, or else the one that advertised it. */
        Optional<NodeId> owner() {
            return Optional.ofNullable(node != null ? node : advertisedBy);
        }

        void cancelRetry() {
            if (retry != null) {
                retry.cancel(false);
                retry = null;
            }
        }

        /** The address as given, plus the IP address if it was a host name. */
        @Override
        public String toString() {
            Entry name = source;
            String text = NetUtil.toSocketAddressString(address);
            return name == null || name == this ? text : name + " (" + text + ")";
        }
    }
}
