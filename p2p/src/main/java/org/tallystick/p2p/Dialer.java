package org.tallystick.p2p;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Keeps connections to the addresses in the book. An address is dialled while no connection to the node behind it is up,
 * after waits that double up to a cap, and a name at all its addresses side by side. No conclusion about an address is kept
 * for ever: given ones, and those at which a node ever was, are always tried again. I/O thread only.
 */
final class Dialer {
    /** Looks up names; may block. */
    interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);
    private static final int MAX_FAILURES = 20;
    private static final int BELIEVED_ROUNDS = 6;
    private static final int RETRIES_WHILE_BEHIND = 8;

    private final IoThread io;
    private final NodeRuntime runtime;
    private final TransportTimings timings;
    private final int maxPeers;
    private final Resolver resolver;
    private final Executor lookUps;
    private final AddressBook book;
    private final PeerTable peers;
    private final Consumer<AddressBook.Entry> connector; // the end is reported to onEnded
    private int dialling;
    private boolean stopped;

    Dialer(
            IoThread io,
            NodeRuntime runtime,
            NettyTransport.Settings settings,
            Resolver resolver,
            AddressBook book,
            PeerTable peers,
            Consumer<AddressBook.Entry> connector) {
        this.io = io;
        this.runtime = runtime;
        this.timings = settings.timings();
        this.maxPeers = settings.limits().maxPeers();
        this.resolver = resolver;
        this.lookUps = runtime.callbacks("p2p-resolver"); // which may block, and must not hold up closing
        this.book = book;
        this.peers = peers;
        this.connector = connector;
    }

    /** Looks at every address in the book now, and again at a slow pace until this is stopped. */
    void start() {
        if (!stopped) {
            dialAll();
            io.schedule(timings.refusedRetry(), this::start);
        }
    }

    void stop() {
        stopped = true;
        book.all().forEach(AddressBook.Entry::cancelRetry);
    }

    private void dialAll() {
        book.all().forEach(this::dial);
    }

    /** Dials an address unless there is no need, no room, or a later attempt is planned. */
    void dial(AddressBook.Entry entry) {
        if (isServed(entry)) {
            entry.failures = 0;
        } else if (!stopped && !entry.dialling && entry.retry == null && hasRoomFor(entry)) {
            entry.dialling = true;
            dialling++;
            if (entry.address.isUnresolved()) {
                lookUps.execute(() -> lookUp(entry));
            } else {
                connector.accept(entry);
            }
        }
    }

    /** Whether the node there is connected, through this address or for a while in another way. */
    private boolean isServed(AddressBook.Entry entry) {
        return isConnected(entry) && (peers.get(entry.node).dialled() == entry || io.now() - entry.believedUntil < 0);
    }

    private boolean isConnected(AddressBook.Entry entry) {
        return entry.node != null && peers.get(entry.node) != null;
    }

    /**
     * Attempts at addresses that peers named, which may be false, take no room from known ones, and a node that the ledger
     * needs gets the place of another.
     */
    private boolean hasRoomFor(AddressBook.Entry entry) {
        boolean matters = entry.isGiven() || entry.needed;
        return peers.size() + (matters ? 0 : dialling) < maxPeers
                || (matters && (entry.node == null ? peers.hasDispensable() : peers.hasPlaceFor(entry.node)));
    }

    private void lookUp(AddressBook.Entry name) {
        List<InetAddress> found = List.of();
        try {
            found = List.of(resolver.lookUp(name.address.getHostString()));
        } catch (UnknownHostException | RuntimeException e) {
            LOG.debug("{} has no address", name, e);
        }
        List<InetAddress> addresses = found;
        io.execute(() -> onLookedUp(name, addresses));
    }

    /** Each address of a name is dialled for itself; while there is none, those of before are kept. */
    private void onLookedUp(AddressBook.Entry name, List<InetAddress> addresses) {
        ended(name);
        if (addresses.isEmpty()) {
            name.outcome = "unknown host";
            retry(name, false);
            return;
        }
        name.outcome = "";
        name.failures = 0;
        book.addResolved(name, addresses).forEach(this::dial);
    }

    /** A dialled address has proven who is there. */
    void onSecured(AddressBook.Entry entry, NodeId node) {
        entry.reached = true;
        entry.needed = peers.isEssential(node);
        believe(entry, node);
    }

    /** A node is at an address, or says so. Looked at again later, as another may be there by then. */
    void believe(AddressBook.Entry entry, NodeId node) {
        entry.node = node;
        long rounds = timings.refusedRetry().multipliedBy(BELIEVED_ROUNDS).toNanos();
        entry.believedUntil =
                io.now() + (long) (rounds * (0.5 + 0.5 * runtime.random().nextDouble()));
    }

    /** A connection is up, dialled or not. */
    void onUp(Connection connection) {
        if (connection.dialled() != null) {
            ended(connection.dialled());
            connection.dialled().failures = 0;
        }
    }

    /** A connection has ended that may have been dialled, and may have been up. */
    void onEnded(Connection connection, boolean wasUp, Ending ending) {
        AddressBook.Entry dialled = connection.dialled();
        if (dialled != null) {
            if (connection.peer() == null) {
                dialled.node = null; // the node may have moved
            }
            ended(dialled);
            dialled.outcome = (ending.byUs() || ending.code() == null ? "" : "it says: ") + ending.text();
        }
        boolean lasting = ending.code() != null && ending.code().lasting();
        if (wasUp) {
            for (AddressBook.Entry entry : book.all()) {
                if (connection.peer().equals(entry.node) && peers.get(entry.node) == null) {
                    entry.cancelRetry();
                    retry(entry, lasting);
                }
            }
            dialAll(); // there is room for one more
        } else if (dialled != null) {
            // A node that has just joined may not have read the block yet that admits the other.
            boolean maybeBehind = ending.byUs()
                    && ending.code() == DisconnectReason.NOT_ADMITTED
                    && dialled.failures < RETRIES_WHILE_BEHIND;
            retry(dialled, lasting && !maybeBehind);
        }
    }

    /** The attempt is over, well or badly. */
    private void ended(AddressBook.Entry entry) {
        if (entry.dialling) {
            entry.dialling = false;
            dialling--;
        }
    }

    private void retry(AddressBook.Entry entry, boolean lasting) {
        if (stopped || entry.dialling || entry.retry != null) {
            return;
        }
        entry.failures++;
        boolean hopeless = !entry.isGiven() && entry.failures > MAX_FAILURES;
        if (hopeless && !entry.reached && peers.size() > 0) {
            book.forget(entry);
            return;
        }
        // Who says that it is there may be right, and cannot be reached at it from here.
        boolean claimed = entry.claimant != null && peers.get(entry.claimant) != null;
        boolean slow = lasting || hopeless || claimed || isNameServed(entry);
        entry.retry = io.schedule(slow ? timings.refusedRetry() : backoff(entry.failures), () -> {
            entry.retry = null;
            dial(entry);
        });
    }

    /** Whether another address of the same name leads to a node that is connected. */
    private boolean isNameServed(AddressBook.Entry entry) {
        return entry.isGiven()
                && book.all().stream().anyMatch(other -> other.source == entry.source && isConnected(other));
    }

    private Duration backoff(int failures) {
        long first = timings.firstRetry().toNanos();
        long last = timings.lastRetry().toNanos();
        int doublings = Math.min(failures - 1, 30);
        long wait = first > last >> doublings ? last : first << doublings;
        return Duration.ofNanos((long) (wait * (0.5 + 0.5 * runtime.random().nextDouble())));
    }
}
