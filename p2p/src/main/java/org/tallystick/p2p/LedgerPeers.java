package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;

/**
 * All that a port holds for one ledger: its channels, addresses, penalties and gossip. It decides which nodes may have a
 * channel, and dispatches their frames. I/O thread only, except for the parts that say otherwise.
 */
final class LedgerPeers {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerPeers.class);

    private final PortParts port;
    private final NetworkContext context;
    private final String name;
    private final IoThread io;
    private final SafeListener listener;
    private final Predicate<NodeId> admission;
    private final LedgerMemory memory;
    private final LedgerPace pace;
    private final Inbox inbox;
    private final PeerTable peers;
    private final AddressBook book;
    private final PeerSearch search;
    private final RecentRejections rejections;
    private final PeerLog log;
    private final PeerReputation penalties;
    private final Gossip gossip;
    private final Relays relays;
    private final PeerExchange exchange;
    private final Set<PeerChannel> channels = new HashSet<>(); // up or not
    private final Map<NodeId, InetAddress> essentialHosts = new HashMap<>();
    private final Map<NodeId, InetAddress> memberHosts = new HashMap<>();

    /** For any thread. */
    LedgerPeers(PortParts port, List<InetSocketAddress> bootstrap, NetworkContext context, NetworkListener listener) {
        this.port = port;
        this.context = context;
        this.name = "ledger " + context.chainId().shortHex();
        this.io = port.io().forLedger(context.runtime());
        this.listener = new SafeListener(listener, io);
        this.admission = guarded(context.admission());
        this.memory = new LedgerMemory(port, io, channels);
        this.pace = new LedgerPace(io, context.runtime());
        this.inbox = new Inbox(io, port.budgets().calls().share());
        this.peers = new PeerTable(port.limits().maxPeers(), guarded(context.essential()), guarded(context.member()));
        this.book = new AddressBook(port.limits().maxAddresses(), peers::isEssential, this::onForgotten);
        this.search = new PeerSearch(port, this, book);
        this.rejections = new RecentRejections(name, port.knownHosts(), context.runtime()::wallClockMillis, io::now);
        this.log = new PeerLog(LOG, io::now);
        this.penalties = new PeerReputation(port.timings().ban());
        this.gossip = new Gossip(io, port, peers, this.listener);
        this.relays = new Relays(io, context.runtime(), peers, this.listener);
        this.exchange = new PeerExchange(io, peers, book, search);
        bootstrap.forEach(address -> book.addGiven(address.getHostString(), address.getPort()));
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

    LedgerPace pace() {
        return pace;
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

    Gossip gossip() {
        return gossip;
    }

    Relays relays() {
        return relays;
    }

    /** The addresses given to this ledger, and those from which a node came that it needs. */
    Stream<InetAddress> knownHosts() {
        return Stream.concat(essentialHosts.values().stream(), book.givenHosts());
    }

    /** The addresses from which the other nodes came that this ledger lists. */
    Stream<InetAddress> memberHosts() {
        return memberHosts.values().stream();
    }

    /** Looks for missing peers, and frees what is no longer used. The port calls it at the start, and at a slow pace. */
    void tend() {
        search.pursueAll();
        gossip.dropIfIdle();
        gossip.trim();
    }

    private void onForgotten(AddressBook.Entry entry) {
        search.onForgotten(entry);
    }

    // --- admission ---

    /** A rule of the ledger that says no if it throws, so that the link and its other ledgers go on. */
    private Predicate<NodeId> guarded(Predicate<NodeId> rule) {
        return node -> listener.ask(() -> rule.test(node));
    }

    boolean admits(NodeId node) {
        return admission.test(node);
    }

    /** Whether it admits even the port key of a link, which no ledger lists. Then there is no stranger to hide from. */
    boolean isOpenTo(PeerLink link) {
        return admits(new NodeId(link.port()));
    }

    /** Why a node that has proven its key cannot have a channel now. */
    Optional<Ending> refusalOf(NodeId node) {
        long bannedMillis = penalties.bannedFor(node, io.now()).toMillis();
        if (node.equals(context.self())) {
            return refusal(DisconnectReason.SELF, "a node does not connect with itself");
        } else if (!admits(node)) {
            return Optional.of(notAdmitted(node));
        } else if (bannedMillis > 0) {
            return refusal(DisconnectReason.BANNED, "banned for another " + (bannedMillis / 1000 + 1) + " s");
        } else if (peers.get(node) == null && !peers.hasPlaceFor(node)) {
            return refusal(DisconnectReason.FULL, "there are " + limits().maxPeers() + " connections already");
        }
        return Optional.empty();
    }

    private static Optional<Ending> refusal(DisconnectReason code, String text) {
        return Optional.of(new Ending(true, code, text));
    }

    static Ending notAdmitted(NodeId node) {
        return new Ending(true, DisconnectReason.NOT_ADMITTED, "the ledger does not admit node " + node);
    }

    /** An offer that claims to be of a node has no answer. */
    void onUnanswered(PeerLink link, NodeId claimed) {
        if (!admits(claimed)) {
            Ending refusal = notAdmitted(claimed);
            rejections.note(link, null, refusal);
            search.onUnanswered(link, refusal);
        }
    }

    /** Adds penalty points to a peer. */
    void penalize(NodeId peer, int points, String reason) {
        LOG.debug("{}: {} gets {} points: {}", name, peer.shortHex(), points, SafeText.line(reason));
        if (!penalties.add(peer, points, io.now())) {
            return;
        }
        log.warn(peers.isEssential(peer), "{}: {} is banned: {}", name, peer.shortHex(), SafeText.line(reason));
        PeerChannel channel = peers.get(peer);
        if (channel != null) {
            channel.end(DisconnectReason.BANNED, reason);
        }
    }

    // --- the life of a channel ---

    void onOpened(PeerChannel channel) {
        channels.add(channel);
    }

    /** The two sides agree on a channel. It takes the place of one to the same node in another process. */
    void establish(PeerChannel channel, Wire.Address listenAddress) {
        NodeId peer = channel.peer();
        PeerChannel old = peers.get(peer);
        if (old != null) {
            old.end(DisconnectReason.REPLACED, "replaced by a newer connection");
        }
        channel.up(listenAddress);
        Optional<PeerChannel> gone = peers.makePlaceFor(peer);
        peers.add(channel);
        gone.ifPresent(other -> other.end(DisconnectReason.FULL, "replaced by a node that the ledger requires"));
        noteHostOf(channel);
        search.onUp(channel);
        rejections.onConnected(channel.link(), peer);
        log.info(
                peers.isEssential(peer),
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

    private void noteHostOf(PeerChannel channel) {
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
            case CONSENSUS -> deliver(from, MessageKind.CONSENSUS, body);
            case STATUS -> deliver(from, MessageKind.STATUS, body);
            case SYNC_REQUEST -> deliver(from, MessageKind.SYNC_REQUEST, body);
            case SYNC_RESPONSE -> deliver(from, MessageKind.SYNC_RESPONSE, body);
            case ATTACHMENT -> deliver(from, MessageKind.ATTACHMENT, body);
            case RELAY -> relays.onRelay(from, body);
            case RELAYED -> relays.onRelayed(from, body);
            case UNREACHABLE -> relays.onUnreachable(from, body);
            case ANNOUNCE, REQUEST, MISSING -> gossip.onIds(from, type, body);
            case TRANSACTION -> gossip.onItem(from, Topic.TRANSACTIONS, body);
            case BLOCK -> gossip.onItem(from, Topic.BLOCKS, body);
            case EVIDENCE -> gossip.onItem(from, Topic.EVIDENCE, body);
            default -> throw new IllegalArgumentException("a frame of type " + type + " belongs to the link");
        }
    }

    private void deliver(PeerChannel from, MessageKind kind, ByteBuf body) throws ProtocolViolation {
        listener.onMessage(from.peer(), kind, Frames.readPayload(body, kind.maxBytes()));
    }

    void onEnded(PeerChannel channel, boolean wasUp, Ending ending) {
        channels.remove(channel);
        if (wasUp) {
            peers.remove(channel);
            gossip.onDown(channel);
            relays.onDown(channel);
            exchange.onDown(channel);
            log.info(
                    peers.isEssential(channel.peer()),
                    "{}: no longer connected with {}: {}",
                    name,
                    channel.peer().shortHex(),
                    ending.describe());
        }
        if (ending.isRejection() && channel.link().isUp()) { // the port notes the end of a link
            rejections.note(channel.link(), channel.peer(), ending);
        }
        if (wasUp) {
            penalizeEvasion(channel, ending);
            listener.onDisconnected(channel.peer(), ending.describe());
        }
        search.onEnded(channel, wasUp, ending);
    }

    /** A new channel has full credit, so a peer that is held back could close one after another. */
    private void penalizeEvasion(PeerChannel channel, Ending ending) {
        boolean isShortLived =
                io.now() - channel.upSince() < port.timings().refusedRetry().toNanos();
        if (isShortLived && channel.isHeldBack() && (!ending.byUs() || ending.code() == DisconnectReason.REPLACED)) {
            penalize(channel.peer(), PeerReputation.COMPLAINT, "it connects again instead of waiting for credit");
        }
    }

    /** Ends all channels, and gives back all that it has of the port. Idempotent. */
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
