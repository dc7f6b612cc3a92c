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
 * Dials addresses and resolves names, once for all ledgers of a port. An address is dialled with capped exponential backoff
 * while a ledger wants it and its port has no link. All cached knowledge about an address expires. I/O thread only.
 */
final class Dialer {
    /** Resolves host names; may block. */
    interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    private final IoThread io;
    private final DialBackoff backoff;
    private final Resolver resolver;
    private final Executor lookUps;
    private final Map<PublicKey, PeerLink> links;
    private final Consumer<DialTarget> connector; // termination is reported to onEnded
    private final Map<InetSocketAddress, DialTarget> targets = new HashMap<>();
    private final DialLimiter limiter = new DialLimiter();
    private boolean stopped;

    /** {@code links} maps peer port keys to established links. */
    Dialer(
            IoThread io,
            NodeRuntime runtime,
            TransportTimings timings,
            Resolver resolver,
            Map<PublicKey, PeerLink> links,
            Consumer<DialTarget> connector) {
        this.io = io;
        this.backoff = new DialBackoff(timings, runtime.random());
        this.resolver = resolver;
        this.lookUps = runtime.callbacks("p2p-resolver"); // lookups may block, and must not delay closing
        this.links = links;
        this.connector = connector;
    }

    DialBackoff backoff() {
        return backoff;
    }

    /** Returns the established link to the port at an address, or null. */
    PeerLink linkTo(InetSocketAddress address) {
        DialTarget target = targets.get(address);
        return target == null ? null : linkTo(target);
    }

    private PeerLink linkTo(DialTarget target) {
        return links.get(target.port);
    }

    /** Subscribes a ledger to an address, which is dialled if the ledger wants that. */
    void subscribe(InetSocketAddress address, PeerSearch search) {
        DialTarget target = targets.computeIfAbsent(address, DialTarget::new);
        target.searches.add(search);
        if (target.dialling || linkTo(target) != null || !search.wants(address)) {
            return;
        }
        if (target.retry == null) {
            dial(target);
        } else if (target.relaxed && search.isUrgent(address)) {
            scheduleRetry(target, false);
        }
    }

    /** Unsubscribes a ledger from an address. */
    void unsubscribe(InetSocketAddress address, PeerSearch search) {
        DialTarget target = targets.get(address);
        if (target != null && target.searches.remove(search) && target.searches.isEmpty()) {
            target.cancelRetry();
            targets.remove(address);
        }
    }

    /** Redials addresses whose port is linked by another route, once the address mapping has expired. */
    void maintain() {
        for (DialTarget target : List.copyOf(targets.values())) {
            PeerLink link = linkTo(target);
            if (link != null && link.dialled() != target && !target.dialling && io.now() - target.trustedUntil > 0) {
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
        if (!acquireSlot(target)) {
            scheduleRetry(target, true);
            return;
        }
        target.dialling = true;
        if (target.address.isUnresolved()) {
            lookUps.execute(() -> lookUp(target));
        } else {
            connector.accept(target);
        }
    }

    /** A configured address needs no slot. */
    private boolean acquireSlot(DialTarget target) {
        List<Optional<NodeId>> payers = target.searches.stream()
                .map(search -> search.ownerOf(target.address))
                .toList();
        return payers.contains(Optional.<NodeId>empty())
                || payers.stream().flatMap(Optional::stream).anyMatch(payer -> limiter.tryAcquire(target, payer));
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
            onFailed(name, new DisconnectCause(false, null, "unknown host"));
        } else {
            name.failures = 0;
            List.copyOf(name.searches).forEach(search -> search.onResolved(name.address, addresses));
        }
    }

    /** TLS has authenticated the remote port of an inbound or outbound link. */
    void onSecured(PeerLink link) {
        if (link.dialled() != null) {
            link.dialled().port = link.port();
            link.dialled().trustedUntil = io.now() + backoff.mappingTtlNanos();
        }
    }

    /** An indirect link may pass through a third party, so the port's other addresses are tried immediately. */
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

    /** Called when a link gains a channel. */
    void onUsed(PeerLink link) {
        limiter.release(link.dialled());
    }

    /** Called when a link closes, whether or not it was outbound or ever established. */
    void onEnded(PeerLink link, boolean wasUp, DisconnectCause disconnectCause) {
        DialTarget dialled = link.dialled();
        limiter.release(dialled);
        if (wasUp) {
            for (DialTarget target : targetsOf(link)) {
                target.failures = link.wasUsed() ? 0 : target.failures;
                onFailed(target, disconnectCause);
            }
        } else if (dialled != null) {
            dialled.dialling = false;
            dialled.port = link.port(); // null if TLS did not complete: the port may have moved
            if (linkTo(dialled) != null) {
                onLinked(dialled);
            } else {
                onFailed(dialled, disconnectCause);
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

    private void onFailed(DialTarget target, DisconnectCause disconnectCause) {
        target.failures++;
        List.copyOf(target.searches).forEach(search -> search.onFailed(target.address, disconnectCause));
        if (!stopped && !target.dialling && !target.searches.isEmpty()) {
            scheduleRetry(target, disconnectCause.isPersistent());
        }
    }

    private void scheduleRetry(DialTarget target, boolean persistent) {
        target.cancelRetry();
        target.relaxed = !persistent && target.searches.stream().noneMatch(search -> search.isUrgent(target.address));
        target.retry =
                io.schedule(persistent || target.relaxed ? backoff.slow() : backoff.backoff(target.failures), () -> {
                    target.retry = null;
                    if (target.searches.stream().anyMatch(search -> search.wants(target.address))) {
                        dial(target);
                    }
                });
    }
}
