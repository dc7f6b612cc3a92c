package org.tallystick.p2p;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.NodeId;

/**
 * Connects one ledger to the peers in its address book, and no others. It requests a link to each address from the
 * {@link Dialer}, then a channel on it. Configured addresses, and those where a member was reached, are retried indefinitely.
 * I/O thread only.
 */
final class PeerSearch {
    private static final String UNANSWERED =
            "no response: the peer does not host this ledger, or does not admit this node, or is still starting";
    private static final int MAX_FAILURES = 20;

    private final PortContext port;
    private final Dialer dialer;
    private final LedgerPeers ledger;
    private final IoThread io;
    private final PeerTable peers;
    private final AddressBook book;
    private boolean stopped;

    PeerSearch(PortContext port, LedgerPeers ledger, AddressBook book) {
        this.port = port;
        this.dialer = port.dialer();
        this.ledger = ledger;
        this.io = ledger.io();
        this.peers = ledger.peers();
        this.book = book;
    }

    void connectAll() {
        removeFormerMembers();
        book.all().forEach(this::connect);
    }

    /** Takes the next step towards a channel at an address, unless no slot is free or a retry is scheduled. */
    void connect(AddressBook.Entry entry) {
        if (stopped) {
            return;
        }
        dialer.subscribe(entry.address, this);
        PeerLink link = dialer.linkTo(entry.address);
        if (link == null) {
            return;
        }
        entry.failure = null;
        PeerChannel channel = link.channels().of(ledger);
        if (channel == null && entry.retry == null && hasSlotFor(entry)) {
            entry.outcome = entry.rejections == 0 ? UNANSWERED : entry.outcome;
            entry.failures = Math.max(1, entry.failures); // until there is a response
            port.handshake().requestChannel(link, ledger);
        } else if (channel != null && channel.isUp()) {
            entry.outcome = AddressBook.CONNECTED;
            entry.failures = 0;
            entry.reached = true;
            entry.needed = peers.isEssential(channel.peer());
            associate(entry, channel.peer());
        }
    }

    /** Records that a node is, or claims to be, at an address. The mapping expires, as the address may be reassigned. */
    void associate(AddressBook.Entry entry, NodeId node) {
        entry.node = node;
        entry.trustedUntil = io.now() + dialer.backoff().mappingTtlNanos();
    }

    void stop() {
        stopped = true;
        book.all().forEach(this::onAddressRemoved);
    }

    void onAddressRemoved(AddressBook.Entry entry) {
        entry.cancelRetry();
        dialer.unsubscribe(entry.address, this);
    }

    // --- dialer callbacks ---

    /** Whether to dial an address that has no link. It may be a direct route to a node that is connected through a third party. */
    boolean wants(InetSocketAddress address) {
        AddressBook.Entry entry = book.get(address);
        boolean isServed =
                isConnected(entry.node) && peers.get(entry.node).link().isDirect() && io.now() - entry.trustedUntil < 0;
        // After a failure, only another attempt shows whether the node is reachable in both directions.
        return (!isServed || entry.failure != null) && hasSlotFor(entry);
    }

    /** The node that is charged for an attempt at an address; none for a configured address. */
    Optional<NodeId> ownerOf(InetSocketAddress address) {
        AddressBook.Entry entry = book.get(address);
        return entry.isConfigured() ? Optional.empty() : entry.owner();
    }

    /** Whether a quick retry is worthwhile. A node that claims the address may not be reachable there. */
    boolean isUrgent(InetSocketAddress address) {
        AddressBook.Entry entry = book.get(address);
        return !shouldGiveUp(entry) && !isConnected(entry.claimant) && !isNameServed(entry);
    }

    /** Each address of a name is dialled separately. While a name does not resolve, its previous addresses are retained. */
    void onResolved(InetSocketAddress address, List<InetAddress> addresses) {
        AddressBook.Entry name = book.get(address);
        name.outcome = "";
        if (!addresses.equals(name.resolved)) {
            name.resolved = addresses;
            book.addResolved(name, addresses).forEach(this::connect);
            port.knownHosts().changed();
        }
    }

    void onLinked(InetSocketAddress address) {
        connect(book.get(address));
    }

    void onFailed(InetSocketAddress address, DisconnectCause disconnectCause) {
        AddressBook.Entry entry = book.get(address);
        entry.cancelRetry();
        entry.rejections = 0;
        entry.failures++;
        if (disconnectCause.code() != DisconnectReason.UNUSED) { // UNUSED is less informative than the offer's result
            entry.outcome = disconnectCause.asOutcome();
            entry.failure = new AddressBook.DialFailure(disconnectCause.code(), io.now());
        }
        if (shouldGiveUp(entry) && !entry.reached && peers.size() > 0) {
            book.remove(entry);
        }
    }

    // --- channels ---

    void onUp(PeerChannel channel) {
        entriesOf(channel.link()).forEach(this::connect);
    }

    /** This side ignores an offer. Records the reason with the address, for the operator of a lagging node. */
    void onUnanswered(PeerLink link, DisconnectCause rejection) {
        for (AddressBook.Entry entry : entriesOf(link)) {
            if (link.channels().of(ledger) == null) {
                entry.outcome = rejection.asOutcome();
                entry.rejections = Math.max(1, entry.rejections);
            }
        }
    }

    /** A channel was closed, possibly after being up. While its link is up, another is offered after a backoff. */
    void onEnded(PeerChannel channel, boolean wasUp, DisconnectCause disconnectCause) {
        if (stopped) {
            return;
        }
        if (disconnectCause.byUs() && disconnectCause.code() == DisconnectReason.NOT_ADMITTED) {
            removeFormerMembers();
        }
        boolean hasLasted =
                wasUp && io.now() - channel.upSince() > dialer.backoff().slow().toNanos();
        for (AddressBook.Entry entry : entriesOf(channel.link())) {
            entry.outcome = disconnectCause.asOutcome();
            entry.rejections = hasLasted ? 1 : entry.rejections + 1;
            entry.cancelRetry();
            boolean isSlow = needsLongBackoff(disconnectCause);
            entry.retry = io.schedule(
                    isSlow ? dialer.backoff().slow() : dialer.backoff().backoff(entry.rejections), () -> {
                        entry.retry = null;
                        connect(entry);
                    });
        }
        if (wasUp) {
            io.execute(this::connectAll); // a slot is free, unless a replacement takes it now
        }
    }

    /** Dialling a former member could reveal that this port still hosts the ledger. */
    private void removeFormerMembers() {
        book.all().stream()
                .filter(entry -> !entry.isConfigured() && entry.node != null && !ledger.admits(entry.node))
                .toList()
                .forEach(book::remove);
    }

    /** Two processes with the same key would otherwise replace each other in a tight loop. */
    private static boolean needsLongBackoff(DisconnectCause disconnectCause) {
        return disconnectCause.isPersistent() || disconnectCause.code() == DisconnectReason.REPLACED;
    }

    private List<AddressBook.Entry> entriesOf(PeerLink link) {
        return book.all().stream()
                .filter(entry -> dialer.linkTo(entry.address) == link)
                .toList();
    }

    /** A configured address, or an essential node's, may lead to a node that can evict another peer. */
    private boolean hasSlotFor(AddressBook.Entry entry) {
        boolean matters = entry.isConfigured() || entry.needed;
        return peers.size() < port.limits().maxPeers()
                || (matters && (entry.node == null ? peers.hasEvictable() : peers.hasSlotFor(entry.node)));
    }

    private boolean isConnected(NodeId node) {
        return node != null && peers.get(node) != null;
    }

    private static boolean shouldGiveUp(AddressBook.Entry entry) {
        return !entry.isConfigured() && entry.failures > MAX_FAILURES;
    }

    /** Whether an address of the same host name belongs to a connected node. */
    private boolean isNameServed(AddressBook.Entry entry) {
        return entry.isConfigured()
                && book.all().stream().anyMatch(other -> other.source == entry.source && isConnected(other.node));
    }
}
