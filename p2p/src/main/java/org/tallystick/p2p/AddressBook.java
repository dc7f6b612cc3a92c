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
 * The addresses at which a ledger looks for peers: those given, all that a given name has, and a bounded number learned from peers. I/O
 * thread only, except for {@link #attempts}.
 *
 * <p>Nodes share the room for learned addresses, since one node can answer at any number of them.
 */
final class AddressBook {
    private static final int MAX_ATTEMPTS = 32;

    /** A validator with no more addresses than this keeps them all, also while they fail. */
    private static final int MAX_KEPT_OF_A_VALIDATOR = 4;

    private final int maxLearned;
    private final Predicate<NodeId> essential;
    private final Consumer<Entry> onForgotten;
    private final Map<InetSocketAddress, Entry> entries = new ConcurrentHashMap<>();

    AddressBook(int maxLearned, Predicate<NodeId> essential, Consumer<Entry> onForgotten) {
        this.essential = essential;
        this.onForgotten = onForgotten;
        this.maxLearned = maxLearned;
    }

    void addGiven(String host, int port) {
        Entry entry = entries.computeIfAbsent(address(host, port), Entry::new);
        entry.source = entry;
    }

    /** A name has these addresses now, which count as given. Those that it had before count as learned. */
    List<Entry> addResolved(Entry name, List<InetAddress> addresses) {
        all().stream().filter(entry -> entry.source == name && entry != name).forEach(entry -> entry.source = null);
        List<Entry> found = new ArrayList<>();
        for (InetAddress address : addresses.subList(0, Math.min(maxLearned, addresses.size()))) {
            InetSocketAddress full = new InetSocketAddress(address, name.address.getPort());
            Entry entry = entries.computeIfAbsent(full, Entry::new);
            entry.source = entry.source == null ? name : entry.source;
            found.add(entry);
        }
        makeRoomFor(0, Optional.empty());
        return found;
    }

    /** The result of the last attempt at each given address. For any thread. */
    List<String> attempts() {
        return all().stream()
                .filter(entry -> entry.isGiven() && !entry.outcome.isEmpty())
                .map(entry -> entry + ": " + entry.outcome)
                .sorted()
                .limit(MAX_ATTEMPTS)
                .toList();
    }

    /** The hosts at which this node was told to look. */
    Stream<InetAddress> givenHosts() {
        return all().stream()
                .filter(entry -> entry.isGiven() && !entry.address.isUnresolved())
                .map(entry -> entry.address.getAddress());
    }

    /** The entry of an address, or null. */
    Entry get(InetSocketAddress address) {
        return entries.get(address);
    }

    /** The entry of an address that a peer has named, new or old; null when there is no room for another of that peer. */
    Entry learn(String host, int port, NodeId namedBy) {
        InetSocketAddress address = address(host, port);
        if (!entries.containsKey(address) && makeRoomFor(1, Optional.of(namedBy))) {
            entries.computeIfAbsent(address, Entry::new).namedBy = namedBy;
        }
        return entries.get(address);
    }

    void forget(Entry entry) {
        entries.remove(entry.address);
        onForgotten.accept(entry);
    }

    /** All of them, as they come and go. */
    Collection<Entry> all() {
        return entries.values();
    }

    /**
     * Whether a number of addresses can be added. Failing ones make way, and those of nodes that have more than the payer. The node with
     * the most loses first, and first what was never reached.
     */
    private boolean makeRoomFor(int more, Optional<NodeId> payer) {
        List<Entry> learned = all().stream().filter(entry -> !entry.isGiven()).toList();
        int excess = learned.size() + more - maxLearned;
        if (excess <= 0) {
            return true;
        }
        Map<Optional<NodeId>, Long> held = learned.stream().collect(groupingBy(Entry::payer, counting()));
        long heldByPayer = payer.isPresent() ? held.getOrDefault(payer, 0L) : Long.MAX_VALUE;
        Set<NodeId> kept = validatorsWithFewOf(learned);
        List<Entry> yielding = learned.stream()
                .filter(entry -> !kept.contains(entry.node))
                .filter(entry -> entry.failures > 0 || held.get(entry.payer()) > heldByPayer)
                .sorted(Comparator.comparing((Entry entry) -> -held.get(entry.payer()))
                        .thenComparing(entry -> entry.reached)
                        .thenComparing(entry -> -entry.failures))
                .limit(excess)
                .toList();
        yielding.forEach(this::forget);
        return yielding.size() == excess;
    }

    private Set<NodeId> validatorsWithFewOf(List<Entry> learned) {
        Map<NodeId, Long> counts = learned.stream()
                .filter(entry -> entry.node != null)
                .collect(groupingBy(entry -> entry.node, counting()));
        Set<NodeId> nodes = new HashSet<>(counts.keySet());
        nodes.removeIf(node -> counts.get(node) > MAX_KEPT_OF_A_VALIDATOR || !essential.test(node));
        return nodes;
    }

    /**
     * Whether an address that a peer names may be dialled: an IP address in text, so that no peer makes this node look
     * up names, which is no multicast or wildcard address, and a loopback or link-local one only from a peer that is
     * itself there.
     */
    static boolean acceptable(String host, int port, InetAddress from) {
        InetAddress address = dialable(host, port) ? literal(host) : null;
        return address != null
                && (!address.isLoopbackAddress() || from.isLoopbackAddress())
                && (!address.isLinkLocalAddress() || from.isLinkLocalAddress());
    }

    /** Whether it is an IP address in text, and one at which a single machine can be. */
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
            return InetAddress.getByName(host); // nothing is looked up
        } catch (UnknownHostException e) {
            return null;
        }
    }

    /** Unresolved unless the host is an IP address in text. */
    static InetSocketAddress address(String host, int port) {
        InetAddress literal = literal(host);
        return literal == null ? InetSocketAddress.createUnresolved(host, port) : new InetSocketAddress(literal, port);
    }

    /** One address, or a name with a port, and what is known of it for now: each conclusion is tried again. */
    static final class Entry {
        /** Unresolved if it is a name, which only leads to other entries. */
        final InetSocketAddress address;
        /** The given entry through which it is here, which may be itself; null for a learned one. */
        volatile Entry source;
        /** The result of the last attempt, for people; empty for a name that has addresses. */
        volatile String outcome = "no answer yet";
        /** The peer from which it was learned, or null. */
        NodeId namedBy;
        /** The node that answered there last, or null. */
        NodeId node;
        /** Until when that is believed although the node is connected in another way. */
        long believedUntil;
        /** Some node has answered there once. */
        boolean reached;
        /** The node that last claimed to listen there, or null. */
        NodeId claimant;
        /** A node that the ledger cannot do without was there, or said so. */
        boolean needed;
        /** Failures in a row. */
        int failures;
        /** Channels that have ended soon, in a row on one link. */
        int refusals;
        /** The addresses that a name had last. */
        List<InetAddress> resolved = List.of();
        /** The next offer of a channel, or null. */
        Future<?> retry;

        Entry(InetSocketAddress address) {
            this.address = address;
        }

        boolean isGiven() {
            return source != null;
        }

        /** The node in whose share it counts: the one that is there, or else the one that named it. */
        Optional<NodeId> payer() {
            return Optional.ofNullable(node != null ? node : namedBy);
        }

        void cancelRetry() {
            if (retry != null) {
                retry.cancel(false);
                retry = null;
            }
        }

        /** As it was given; with the IP address if that was a name. */
        @Override
        public String toString() {
            Entry name = source;
            String text = NetUtil.toSocketAddressString(address);
            return name == null || name == this ? text : name + " (" + text + ")";
        }
    }
}
