package org.tallystick.p2p;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Dials addresses and looks up names, once for all ledgers of a port. An address is dialled while a ledger wants it and no link
 * to the port behind it is up, after waits that double up to a cap. No conclusion about an address is kept for ever. I/O thread
 * only.
 */
final class Dialer {
    /** Looks up names; may block. */
    interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    private final IoThread io;
    private final RetryWaits waits;
    private final Resolver resolver;
    private final Executor lookUps;
    private final Map<PublicKey, PeerLink> links;
    private final Consumer<DialTarget> connector; // the end is reported to onEnded
    private final Map<InetSocketAddress, DialTarget> targets = new HashMap<>();
    private final DialShares shares = new DialShares();
    private boolean stopped;

    /** {@code links} has those that are up, by the key of the peer's port. */
    Dialer(
            IoThread io,
            NodeRuntime runtime,
            TransportTimings timings,
            Resolver resolver,
            Map<PublicKey, PeerLink> links,
            Consumer<DialTarget> connector) {
        this.io = io;
        this.waits = new RetryWaits(timings, runtime.random());
        this.resolver = resolver;
        this.lookUps = runtime.callbacks("p2p-resolver"); // which may block, and must not hold up closing
        this.links = links;
        this.connector = connector;
    }

    RetryWaits waits() {
        return waits;
    }

    /** The link that is up to the port at an address, or null. */
    PeerLink linkTo(InetSocketAddress address) {
        DialTarget target = targets.get(address);
        return target == null ? null : linkTo(target);
    }

    private PeerLink linkTo(DialTarget target) {
        return links.get(target.port);
    }

    /** From now on a ledger hears what happens at an address, which is dialled if the ledger wants that. */
    void reach(InetSocketAddress address, PeerSearch search) {
        DialTarget target = targets.computeIfAbsent(address, DialTarget::new);
        target.searches.add(search);
        if (target.dialling || linkTo(target) != null || !search.wants(address)) {
            return;
        }
        if (target.retry == null) {
            dial(target);
        } else if (target.relaxed && search.isUrgent(address)) {
            plan(target, false);
        }
    }

    /** A ledger no longer has an address. */
    void leave(InetSocketAddress address, PeerSearch search) {
        DialTarget target = targets.get(address);
        if (target != null && target.searches.remove(search) && target.searches.isEmpty()) {
            target.cancelRetry();
            targets.remove(address);
        }
    }

    /** Dials addresses whose port is linked in another way, when it is no longer believed that it is still there. */
    void tend() {
        for (DialTarget target : List.copyOf(targets.values())) {
            PeerLink link = linkTo(target);
            if (link != null && link.dialled() != target && !target.dialling && io.now() - target.believedUntil > 0) {
                dial(target);
            }
        }
    }

    void stop() {
        stopped = true;
        targets.values().forEach(DialTarget::cancelRetry);
    }

    private void dial(DialTarget target) {
        if (stopped) {
            return;
        }
        if (!takePlace(target)) {
            plan(target, true);
            return;
        }
        target.dialling = true;
        if (target.address.isUnresolved()) {
            lookUps.execute(() -> lookUp(target));
        } else {
            connector.accept(target);
        }
    }

    /** An address that a ledger was given needs no place. */
    private boolean takePlace(DialTarget target) {
        List<Optional<NodeId>> payers = target.searches.stream()
                .map(search -> search.payerOf(target.address))
                .toList();
        return payers.contains(Optional.<NodeId>empty())
                || payers.stream().flatMap(Optional::stream).anyMatch(payer -> shares.tryTake(target, payer));
    }

    private void lookUp(DialTarget name) {
        List<InetAddress> found = List.of();
        try {
            found = List.of(resolver.lookUp(name.address.getHostString()));
        } catch (UnknownHostException | RuntimeException e) {
            LOG.debug("{} has no address", name.address, e);
        }
        List<InetAddress> addresses = found;
        io.execute(() -> onLookedUp(name, addresses));
    }

    private void onLookedUp(DialTarget name, List<InetAddress> addresses) {
        name.dialling = false;
        if (addresses.isEmpty()) {
            onFailed(name, new Ending(false, null, "unknown host"));
        } else {
            name.failures = 0;
            List.copyOf(name.searches).forEach(search -> search.onResolved(name.address, addresses));
        }
    }

    /** TLS has proven the port of a link, dialled or not. */
    void onSecured(PeerLink link) {
        if (link.dialled() != null) {
            link.dialled().port = link.port();
            link.dialled().believedUntil = io.now() + waits.beliefNanos();
        }
    }

    /** A link that is not direct may lead through a third party, so the other addresses of its port are tried at once. */
    void onUp(PeerLink link) {
        if (link.dialled() != null) {
            link.dialled().dialling = false;
        }
        for (DialTarget target : targetsOf(link)) {
            onLinked(target);
            if (!link.isDirect() && target != link.dialled() && !target.dialling) {
                dial(target);
            }
        }
    }

    /** A link has got a channel. */
    void onUsed(PeerLink link) {
        shares.free(link.dialled());
    }

    /** A link has ended that may have been dialled, and may have been up. */
    void onEnded(PeerLink link, boolean wasUp, Ending ending) {
        DialTarget dialled = link.dialled();
        shares.free(dialled);
        if (wasUp) {
            for (DialTarget target : targetsOf(link)) {
                target.failures = link.wasUsed() ? 0 : target.failures;
                onFailed(target, ending);
            }
        } else if (dialled != null) {
            dialled.dialling = false;
            dialled.port = link.port(); // without TLS none: the port may have moved
            if (linkTo(dialled) != null) {
                onLinked(dialled);
            } else {
                onFailed(dialled, ending);
            }
        }
    }

    private List<DialTarget> targetsOf(PeerLink link) {
        return targets.values().stream()
                .filter(target -> link.port().equals(target.port))
                .toList();
    }

    private void onLinked(DialTarget target) {
        target.cancelRetry();
        List.copyOf(target.searches).forEach(search -> search.onLinked(target.address));
    }

    private void onFailed(DialTarget target, Ending ending) {
        target.failures++;
        List.copyOf(target.searches).forEach(search -> search.onFailed(target.address, ending));
        if (!stopped && !target.dialling && !target.searches.isEmpty()) {
            plan(target, ending.isLasting());
        }
    }

    private void plan(DialTarget target, boolean lasting) {
        target.cancelRetry();
        target.relaxed = !lasting && target.searches.stream().noneMatch(search -> search.isUrgent(target.address));
        target.retry = io.schedule(lasting || target.relaxed ? waits.slow() : waits.backoff(target.failures), () -> {
            target.retry = null;
            if (target.searches.stream().anyMatch(search -> search.wants(target.address))) {
                dial(target);
            }
        });
    }
}
