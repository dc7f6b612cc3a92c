package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;
import org.tallystick.support.ThrottledLogger;

/**
 * A port's state for one ledger: channels, addresses, penalties and gossip. It decides which nodes may have a channel, and
 * dispatches their frames. I/O thread only, unless stated otherwise.
 */
final class LedgerPeers {
    private static final ThrottledLogger LOG = ThrottledLogger.of(LedgerPeers.class);

    private final PortContext port;
    private final NetworkContext context;
    private final String name;
    private final IoThread io;
    private final SafeListener listener;
    private final Predicate<NodeId> admission;
    private final LedgerMemory memory;
    private final LedgerThrottle throttle;
    private final Inbox inbox;
    private final PeerTable peers;
    private final AddressBook book;
    private final PeerSearch search;
    private final RecentRejections rejections;
    private final ConnectionProblems problems;
    private final ThrottledLogger log;
    private final PeerReputation penalties;
    private final Gossip gossip;
    private final Relays relays;
    private final PeerExchange exchange;
    private final Set<PeerChannel> channels = new HashSet<>(); // up or not
    private final Map<NodeId, InetAddress> essentialHosts = new HashMap<>();
    private final Map<NodeId, InetAddress> memberHosts = new HashMap<>();
    private volatile Set<NodeId> replaceable = Set.of();

    /** May be called from any thread. */
    LedgerPeers(PortContext port, List<InetSocketAddress> bootstrap, NetworkContext context, NetworkListener listener) {
        this.port = port;
        this.context = context;
        this.name = "ledger " + context.chainId().shortHex();
        this.io = port.io().forLedger(context.runtime());
        this.listener = new SafeListener(listener, io);
        this.admission = guarded(context.admission());
        this.memory = new LedgerMemory(port, io, channels);
        this.throttle = new LedgerThrottle(io, context.runtime());
        this.inbox =
                new Inbox(io, port.budgets().calls().share(), port.timings().announce());
        this.peers = new PeerTable(port.limits().maxPeers(), guarded(context.essential()), guarded(context.member()));
        this.book = new AddressBook(port.limits().maxAddresses(), peers::isEssential, this::onAddressRemoved);
        this.search = new PeerSearch(port, this, book);
        this.rejections =
                new RecentRejections(name, port.knownHosts(), context.runtime()::wallClockMillis, io.logScope());
        this.log = LOG.in(io.logScope());
        this.problems = new ConnectionProblems(context.self(), peers, book, port.timings(), io::now);
        this.penalties = new PeerReputation(port.timings().ban());
        this.gossip = new Gossip(io, port, peers, this.listener);
        this.relays = new Relays(io, context.runtime(), peers, this.listener);
        this.exchange = new PeerExchange(io, peers, book, search);
        bootstrap.forEach(address -> book.addConfigured(address.getHostString(), address.getPort()));
    }

    NetworkContext context() {
        return context;
    }

    TransportLimits limits() {
        return port.limits();
    }

    IoThread io() {
        return io;
    }

    LedgerMemory memory() {
        return memory;
    }

    LedgerThrottle throttle() {
        return throttle;
    }

    Inbox inbox() {
        return inbox;
    }

    PeerTable peers() {
        return peers;
    }

    AddressBook book() {
        return book;
    }

    RecentRejections rejections() {
        return rejections;
    }

    ConnectionProblems problems() {
        return problems;
    }

    Gossip gossip() {
        return gossip;
    }

    Relays relays() {
        return relays;
    }

    /** The configured addresses, and those from which essential nodes connected. */
    Stream<InetAddress> knownHosts() {
        return Stream.concat(essentialHosts.values().stream(), book.configuredHosts());
    }

    /** The addresses from which the ledger's other listed nodes connected. */
    Stream<InetAddress> memberHosts() {
        return memberHosts.values().stream();
    }

    /** Dials missing peers and frees unused state. The port calls it at startup and periodically. */
    void maintain() {
        search.connectAll();
        gossip.dropIfIdle();
        gossip.trim();
    }

    private void onAddressRemoved(AddressBook.Entry entry) {
        search.onAddressRemoved(entry);
    }

    // --- admission ---

    /** Wraps a ledger's rule to return false if it throws, so that the link and its other ledgers are unaffected. */
    private Predicate<NodeId> guarded(Predicate<NodeId> rule) {
        return node -> listener.test(() -> rule.test(node));
    }

    boolean admits(NodeId node) {
        return admission.test(node);
    }

    /** Whether it admits even a link's port key, which no ledger lists. Such a ledger is open and need not hide. */
    boolean isOpenTo(PeerLink link) {
        return admits(new NodeId(link.port()));
    }

    /** Returns the reason, if any, why an authenticated node cannot open a channel now. */
    Optional<DisconnectCause> rejectionOf(NodeId node) {
        long bannedMillis = penalties.bannedFor(node, io.now()).toMillis();
        if (node.equals(context.self())) {
            return rejection(DisconnectReason.SELF, "a node cannot connect to itself");
        } else if (!admits(node)) {
            return Optional.of(notAdmitted(node));
        } else if (bannedMillis > 0) {
            return rejection(DisconnectReason.BANNED, "banned for another " + (bannedMillis / 1000 + 1) + " s");
        } else if (peers.get(node) == null && !peers.hasSlotFor(node)) {
            return rejection(DisconnectReason.FULL, "peer limit reached: " + limits().maxPeers() + " connections");
        }
        return Optional.empty();
    }

    /**
     * Returns the reason, if any, why a channel cannot replace the one to another process with the same node key. The
     * connected process stays as long as it responds to a probe, unless the ledger has declared it replaceable. A process
     * that arrives both before and after that response ran at the same time as the connected one, which no restart does.
     */
    Optional<DisconnectCause> rivalryOf(PeerChannel newcomer) {
        PeerChannel current = peers.get(newcomer.peer());
        if (current == null || replaceable.contains(newcomer.peer())) {
            return Optional.empty();
        }
        boolean isNew = current.addRival(newcomer.link().port());
        OptionalLong unanswered = current.link().unansweredProbe();
        if (unanswered.isEmpty()) {
            current.link().probe(io.now());
        } else if (io.now() - unanswered.getAsLong() > responseTimeoutNanos()) {
            return Optional.empty();
        }
        return isNew || unanswered.isPresent()
                ? rejection(DisconnectReason.DUPLICATE, "checking whether this node's previous process still runs")
                : rejection(DisconnectReason.KEY_IN_USE, "another process with this node key is connected");
    }

    /** Thread-safe. */
    void setReplaceable(Set<NodeId> nodes) {
        replaceable = nodes;
    }

    /** How long a live peer may take to respond to a probe or an offer. */
    long responseTimeoutNanos() {
        return port.timings().keepAlive().toNanos() / 2;
    }

    private static Optional<DisconnectCause> rejection(DisconnectReason code, String text) {
        return Optional.of(new DisconnectCause(true, code, text));
    }

    static DisconnectCause notAdmitted(NodeId node) {
        return new DisconnectCause(true, DisconnectReason.NOT_ADMITTED, "the ledger does not admit node " + node);
    }

    /** An offer that claims to be from a node got no response. */
    void onUnanswered(PeerLink link, NodeId claimed) {
        if (!admits(claimed)) {
            DisconnectCause rejectionCause = notAdmitted(claimed);
            rejections.record(link, null, rejectionCause);
            search.onUnanswered(link, rejectionCause);
        }
    }

    /** Anyone can make up node IDs, so only the messages about essential peers are counted apart. */
    private ThrottledLogger logAbout(NodeId peer) {
        return peers.isEssential(peer) ? log.about(peer) : log;
    }

    /** Adds penalty points to a peer. */
    void penalize(NodeId peer, int points, String reason) {
        log.debug("{}: {} gets {} penalty points: {}", name, peer.shortHex(), points, SafeText.line(reason));
        if (!penalties.add(peer, points, io.now())) {
            return;
        }
        logAbout(peer).warn("{}: {} is banned: {}", name, peer.shortHex(), SafeText.line(reason));
        PeerChannel channel = peers.get(peer);
        if (channel != null) {
            channel.end(DisconnectReason.BANNED, reason);
        }
    }

    // --- channel lifecycle ---

    void onOpened(PeerChannel channel) {
        channels.add(channel);
    }

    /** Establishes an agreed channel, replacing any channel to an unresponsive process of the same node. */
    void establish(PeerChannel channel, Wire.Address listenAddress) {
        NodeId peer = channel.peer();
        PeerChannel old = peers.get(peer);
        if (old != null) {
            old.end(DisconnectReason.REPLACED, "replaced by a newer connection");
        }
        channel.up(listenAddress);
        Optional<PeerChannel> gone = peers.evictFor(peer);
        peers.add(channel);
        gone.ifPresent(other -> other.end(DisconnectReason.FULL, "replaced by a node that the ledger requires"));
        recordHostOf(channel);
        search.onUp(channel);
        problems.onUp(peer);
        logAbout(peer)
                .info(
                        "{}: connected with {} at {}, {}",
                        name,
                        peer.shortHex(),
                        channel.link().address(),
                        channel.link().isInbound() ? "inbound" : "outbound");
        listener.onConnected(peer);
        if (channel.isUp()) {
            exchange.onUp(channel);
        }
    }

    private void recordHostOf(PeerChannel channel) {
        InetAddress host = channel.link().remote().getAddress();
        if (peers.isEssential(channel.peer())) {
            essentialHosts.keySet().removeIf(node -> !peers.isEssential(node));
            essentialHosts.put(channel.peer(), host);
            port.knownHosts().changed();
        } else if (peers.isMember(channel.peer()) && !host.equals(memberHosts.put(channel.peer(), host))) {
            memberHosts.keySet().removeIf(node -> !peers.isMember(node));
            port.memberHosts().changed();
        }
    }

    void onFrame(PeerChannel from, FrameType type, ByteBuf body) throws ProtocolViolation {
        switch (type) {
            case PEERS -> exchange.onPeers(from, body);
            case CONSENSUS, BLOCK_DATA -> deliver(from, MessageKind.CONSENSUS, body);
            case STATUS -> deliver(from, MessageKind.STATUS, body);
            case SYNC_REQUEST -> deliver(from, MessageKind.SYNC_REQUEST, body);
            case SYNC_RESPONSE -> deliver(from, MessageKind.SYNC_RESPONSE, body);
            case ATTACHMENT -> deliver(from, MessageKind.ATTACHMENT, body);
            case REPORT -> deliver(from, MessageKind.REPORT, body);
            case RELAY -> relays.onRelay(from, body);
            case RELAYED -> relays.onRelayed(from, body);
            case UNREACHABLE -> relays.onUnreachable(from, body);
            case ANNOUNCE, REQUEST, MISSING -> gossip.onIds(from, type, body);
            case TRANSACTION -> gossip.onTransactions(from, body);
            case BLOCK -> gossip.onItem(from, Topic.BLOCKS, body);
            case EVIDENCE -> gossip.onItem(from, Topic.EVIDENCE, body);
            default -> throw new IllegalArgumentException("a frame of type " + type + " belongs to the link");
        }
    }

    private void deliver(PeerChannel from, MessageKind kind, ByteBuf body) throws ProtocolViolation {
        listener.onMessage(from.peer(), kind, Frames.readPayload(body, kind.maxBytes()));
    }

    void onEnded(PeerChannel channel, boolean wasUp, DisconnectCause disconnectCause) {
        channels.remove(channel);
        problems.onEnded(channel, wasUp, disconnectCause);
        if (wasUp) {
            peers.remove(channel);
            gossip.onDown(channel);
            relays.onDown(channel);
            exchange.onDown(channel);
            logAbout(channel.peer())
                    .info(
                            "{}: no longer connected with {}: {}",
                            name,
                            channel.peer().shortHex(),
                            disconnectCause.describe());
        }
        if (disconnectCause.isRejection() && channel.link().isUp()) { // closed links are recorded by the port
            rejections.record(channel.link(), channel.peer(), disconnectCause);
        }
        if (wasUp) {
            penalizeEvasion(channel, disconnectCause);
            listener.onDisconnected(channel.peer(), disconnectCause.describe());
        }
        search.onEnded(channel, wasUp, disconnectCause);
    }

    /** A new channel has full credit, so a throttled peer could evade backpressure by reconnecting. */
    private void penalizeEvasion(PeerChannel channel, DisconnectCause disconnectCause) {
        boolean isShortLived =
                io.now() - channel.upSince() < port.timings().refusedRetry().toNanos();
        if (isShortLived
                && channel.isThrottled()
                && (!disconnectCause.byUs() || disconnectCause.code() == DisconnectReason.REPLACED)) {
            penalize(
                    channel.peer(),
                    PeerReputation.COMPLAINT,
                    "the peer reconnects instead of waiting for flow-control credit");
        }
    }

    /** Closes all channels and releases its port resources. Idempotent. */
    void close() {
        search.stop();
        List.copyOf(channels).forEach(channel -> channel.end(DisconnectReason.SHUTTING_DOWN, "the node is closing"));
        io.mute();
        gossip.drop();
        inbox.close();
        memory.close();
        port.knownHosts().changed();
        port.memberHosts().changed();
    }
}
