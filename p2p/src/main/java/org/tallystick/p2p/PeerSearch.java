package org.tallystick.p2p;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.NodeId;

/**
 * Looks for the peers of one ledger at the addresses in its book, and nowhere else. It asks the {@link Dialer} for a link to
 * each, and for a channel there. Given addresses, and those at which a member was, are never given up. I/O thread only.
 */
final class PeerSearch {
    private static final String UNANSWERED = "no answer: it does not hold this ledger, or does not admit this node";
    private static final int MAX_FAILURES = 20;

    private final PortParts port;
    private final Dialer dialer;
    private final LedgerPeers ledger;
    private final IoThread io;
    private final PeerTable peers;
    private final AddressBook book;
    private boolean stopped;

    PeerSearch(PortParts port, LedgerPeers ledger, AddressBook book) {
        this.port = port;
        this.dialer = port.dialer();
        this.ledger = ledger;
        this.io = ledger.io();
        this.peers = ledger.peers();
        this.book = book;
    }

    void pursueAll() {
        forgetFormerMembers();
        book.all().forEach(this::pursue);
    }

    /** Takes the next step towards a channel at an address, unless there is no room or a later one is planned. */
    void pursue(AddressBook.Entry entry) {
        if (stopped) {
            return;
        }
        dialer.reach(entry.address, this);
        PeerLink link = dialer.linkTo(entry.address);
        if (link == null) {
            return;
        }
        PeerChannel channel = link.channels().of(ledger);
        if (channel == null && entry.retry == null && hasRoomFor(entry)) {
            entry.outcome = entry.refusals == 0 ? UNANSWERED : entry.outcome;
            entry.failures = Math.max(1, entry.failures); // until there is an answer
            port.handshake().approach(link, ledger);
        } else if (channel != null && channel.isUp()) {
            entry.outcome = "connected";
            entry.failures = 0;
            entry.reached = true;
            entry.needed = peers.isEssential(channel.peer());
            believe(entry, channel.peer());
        }
    }

    /** A node is at an address, or says so. Looked at again later, as another may be there by then. */
    void believe(AddressBook.Entry entry, NodeId node) {
        entry.node = node;
        entry.believedUntil = io.now() + dialer.waits().beliefNanos();
    }

    void stop() {
        stopped = true;
        book.all().forEach(this::onForgotten);
    }

    void onForgotten(AddressBook.Entry entry) {
        entry.cancelRetry();
        dialer.leave(entry.address, this);
    }

    // --- what the dialer asks and tells ---

    /** Whether an address without a link is to be dialled. It may be the direct way to a node that is connected through a third party. */
    boolean wants(InetSocketAddress address) {
        AddressBook.Entry entry = book.get(address);
        boolean isServed = isConnected(entry.node)
                && peers.get(entry.node).link().isDirect()
                && io.now() - entry.believedUntil < 0;
        return !isServed && hasRoomFor(entry);
    }

    /** The node in whose share an attempt at an address counts; none for a given address. */
    Optional<NodeId> payerOf(InetSocketAddress address) {
        AddressBook.Entry entry = book.get(address);
        return entry.isGiven() ? Optional.empty() : entry.payer();
    }

    /** Whether it is worth trying again within moments. A node that claims the address may not be reachable there. */
    boolean isUrgent(InetSocketAddress address) {
        AddressBook.Entry entry = book.get(address);
        return !isHopeless(entry) && !isConnected(entry.claimant) && !isNameServed(entry);
    }

    /** Each address of a name is pursued for itself; while a name has none, those of before are kept. */
    void onResolved(InetSocketAddress address, List<InetAddress> addresses) {
        AddressBook.Entry name = book.get(address);
        name.outcome = "";
        if (!addresses.equals(name.resolved)) {
            name.resolved = addresses;
            book.addResolved(name, addresses).forEach(this::pursue);
            port.knownHosts().changed();
        }
    }

    void onLinked(InetSocketAddress address) {
        pursue(book.get(address));
    }

    void onFailed(InetSocketAddress address, Ending ending) {
        AddressBook.Entry entry = book.get(address);
        entry.cancelRetry();
        entry.refusals = 0;
        entry.failures++;
        if (ending.code() != DisconnectReason.UNUSED) { // which says less than the offer's result
            entry.outcome = ending.asOutcome();
        }
        if (isHopeless(entry) && !entry.reached && peers.size() > 0) {
            book.forget(entry);
        }
    }

    // --- channels ---

    void onUp(PeerChannel channel) {
        entriesOf(channel.link()).forEach(this::pursue);
    }

    /** This side does not answer an offer. The operator of a node that is behind finds the reason at the address. */
    void onUnanswered(PeerLink link, Ending refusal) {
        for (AddressBook.Entry entry : entriesOf(link)) {
            if (link.channels().of(ledger) == null) {
                entry.outcome = refusal.asOutcome();
                entry.refusals = Math.max(1, entry.refusals);
            }
        }
    }

    /** A channel has ended that may have been up. While its link stands, another is offered after a wait. */
    void onEnded(PeerChannel channel, boolean wasUp, Ending ending) {
        if (stopped) {
            return;
        }
        if (ending.byUs() && ending.code() == DisconnectReason.NOT_ADMITTED) {
            forgetFormerMembers();
        }
        boolean hasLasted =
                wasUp && io.now() - channel.upSince() > dialer.waits().slow().toNanos();
        for (AddressBook.Entry entry : entriesOf(channel.link())) {
            entry.outcome = ending.asOutcome();
            entry.refusals = hasLasted ? 1 : entry.refusals + 1;
            entry.cancelRetry();
            boolean isSlow = isPointlessNow(ending);
            entry.retry =
                    io.schedule(isSlow ? dialer.waits().slow() : dialer.waits().backoff(entry.refusals), () -> {
                        entry.retry = null;
                        pursue(entry);
                    });
        }
        if (wasUp) {
            io.execute(this::pursueAll); // there is room for one more, unless another takes its place now
        }
    }

    /** Being dialled could tell a former member that the ledger is still here. */
    private void forgetFormerMembers() {
        book.all().stream()
                .filter(entry -> !entry.isGiven() && entry.node != null && !ledger.admits(entry.node))
                .toList()
                .forEach(book::forget);
    }

    /** Two processes with one key would replace each other without pause. */
    private static boolean isPointlessNow(Ending ending) {
        return ending.isLasting() || ending.code() == DisconnectReason.REPLACED;
    }

    private List<AddressBook.Entry> entriesOf(PeerLink link) {
        return book.all().stream()
                .filter(entry -> dialer.linkTo(entry.address) == link)
                .toList();
    }

    /** A given address, or that of a node which the ledger needs, may lead to one that gets the place of another. */
    private boolean hasRoomFor(AddressBook.Entry entry) {
        boolean matters = entry.isGiven() || entry.needed;
        return peers.size() < port.limits().maxPeers()
                || (matters && (entry.node == null ? peers.hasDispensable() : peers.hasPlaceFor(entry.node)));
    }

    private boolean isConnected(NodeId node) {
        return node != null && peers.get(node) != null;
    }

    private static boolean isHopeless(AddressBook.Entry entry) {
        return !entry.isGiven() && entry.failures > MAX_FAILURES;
    }

    /** Whether an address of the same name leads to a node that is connected. */
    private boolean isNameServed(AddressBook.Entry entry) {
        return entry.isGiven()
                && book.all().stream().anyMatch(other -> other.source == entry.source && isConnected(other.node));
    }
}
