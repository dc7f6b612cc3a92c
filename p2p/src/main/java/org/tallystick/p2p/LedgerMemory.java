package org.tallystick.p2p;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.tallystick.support.ThrottledLogger;

/**
 * A ledger's shares of the port's frame memory, and the load shedding policy when they are exhausted.
 *
 * <p>A share limits one ledger, but a member of many ledgers could fill all their shares. The node that uses the most across
 * the port is therefore shed first, if it uses more than the ledger that is short. I/O thread only, except for
 * {@link #onOverflow}.
 */
final class LedgerMemory {
    private static final ThrottledLogger LOG = ThrottledLogger.of(LedgerMemory.class);

    /** Frames may be dropped in large numbers, and each search scans all of the port's channels. */
    private static final Duration SEARCH_INTERVAL = Duration.ofMillis(100);

    private final IoThread io;
    private final Collection<PeerLink> links;
    private final Collection<PeerChannel> channels;
    private final ByteBudget.Share queues;
    private final ByteBudget.Share unfinished;
    private final AtomicBoolean recentlySearched = new AtomicBoolean();

    /** {@code channels} is a live view of the ledger's channels. */
    LedgerMemory(PortContext port, IoThread io, Collection<PeerChannel> channels) {
        this.io = io;
        this.links = port.links();
        this.channels = channels;
        this.queues = port.budgets().queues().share();
        this.unfinished = port.budgets().unfinished().share();
    }

    ByteBudget.Share queues() {
        return queues;
    }

    /** A frame was dropped because the share was full; frees memory for the next one. Thread-safe. */
    void onOverflow(OutFrame frame, PeerChannel to) {
        int bytes = frame.cost();
        if (frame.type().lane().isConsensus()) {
            io.execute(() -> shedForUrgent(bytes));
        } else if (recentlySearched.compareAndSet(false, true)) {
            io.execute(() -> {
                io.schedule(SEARCH_INTERVAL, () -> recentlySearched.set(false));
                shedForOther(bytes, to);
            });
        }
    }

    private void shedForUrgent(int bytes) {
        if (!queues.hasCapacity(bytes)) { // otherwise a peer has already been shed to free the space
            ofLargerNode(PeerChannel::queuedBytes, bytes)
                    .or(() -> largest(channels, PeerChannel::queuedBytes))
                    .ifPresent(LedgerMemory::shedSlow);
        }
    }

    private void shedForOther(int bytes, PeerChannel to) {
        boolean canShed = true;
        while (canShed && !queues.hasCapacityLeavingReserve(bytes)) {
            canShed = shedOneFor(bytes, to);
        }
    }

    /**
     * Frees memory for the waiting frame, or drops it. Memory freed for a later frame would be taken again by the peers that
     * were shed.
     */
    void admit(OutFrame frame, PeerChannel to) {
        while (!to.outbox().tryToAdmit()) {
            if (!shedOneFor(frame.cost(), to)) {
                to.outbox().dropDeferred();
                io.schedule(SEARCH_INTERVAL, to.outbox()::allowDeferral);
                return;
            }
        }
    }

    /**
     * Tries to shed a channel for a non-urgent frame. Never sheds a channel of the frame's own receiver, which may only be
     * catching up in many ledgers. Within the ledger, urgent frames count last: a validator with a large queued proposal must
     * not be shed before slow block readers.
     */
    private boolean shedOneFor(int bytes, PeerChannel to) {
        Optional<PeerChannel> yielding = ofLargerNode(PeerChannel::queuedBytes, bytes)
                .filter(channel -> !channel.peer().equals(to.peer()))
                .or(() -> slowest()
                        .filter(slow ->
                                !to.outbox().hasBacklog() || slow.queuedOtherBytes() > to.queuedOtherBytes() + bytes))
                .or(() -> largerThan(to, PeerChannel::queuedBytes, bytes).filter(unused -> to.queuedOtherBytes() == 0));
        yielding.ifPresent(LedgerMemory::shedSlow);
        return yielding.isPresent();
    }

    /** Age counts too, or many peers that each hold a little less would displace one that has just started reading a response. */
    private Optional<PeerChannel> slowest() {
        long now = io.now();
        return largest(channels, channel -> channel.outbox().backlogWeight(now));
    }

    private Optional<PeerChannel> largerThan(PeerChannel receiver, ToLongFunction<PeerChannel> held, int wanted) {
        return largest(channels, held)
                .filter(channel -> held.applyAsLong(channel) > held.applyAsLong(receiver) + wanted);
    }

    private static void shedSlow(PeerChannel channel) {
        channel.end(DisconnectReason.TOO_SLOW, "slow peer dropped under memory pressure");
    }

    /** Called when a channel's partial frames grow or shrink. Closes a channel if the ledger exceeds its quota. */
    void onUnfinished(int change) {
        boolean fits = change < 0 || unfinished.hasCapacity(change);
        unfinished.forceAcquire(change);
        if (!fits) {
            ofLargerNode(PeerChannel::unfinishedBytes, 0)
                    .or(() -> largest(channels, PeerChannel::unfinishedBytes))
                    .ifPresent(this::shedForUnfinished);
        }
    }

    private void shedForUnfinished(PeerChannel channel) {
        LOG.in(io.logScope())
                .warn(
                        "disconnecting {}, which holds {} KiB of the memory for unfinished messages, because that is full."
                                + " If the peer is honest, give this node a larger heap",
                        channel.peer().shortHex(),
                        channel.unfinishedBytes() >> 10);
        channel.end(DisconnectReason.OVERLOAD, "too many bytes of unfinished messages from all peers");
    }

    /** The largest channel of the node using the most memory on the port, if that exceeds this ledger's usage plus its request. */
    private Optional<PeerChannel> ofLargerNode(ToLongFunction<PeerChannel> held, int wanted) {
        Collection<List<PeerChannel>> ofEachNode = links.stream()
                .flatMap(link -> link.channels().all().stream())
                .filter(PeerChannel::isUp)
                .collect(Collectors.groupingBy(PeerChannel::peer))
                .values();
        return ofEachNode.stream()
                .max(Comparator.comparingLong(ofNode -> total(ofNode, held)))
                .filter(ofNode -> total(ofNode, held) > total(channels, held) + wanted)
                .flatMap(ofNode -> largest(ofNode, held));
    }

    private static long total(Collection<PeerChannel> some, ToLongFunction<PeerChannel> held) {
        return some.stream().mapToLong(held).sum();
    }

    /**
     * The largest channel among validators or non-validators, whichever group uses more; otherwise many small peers would crowd
     * out a validator.
     */
    private static Optional<PeerChannel> largest(Collection<PeerChannel> some, ToLongFunction<PeerChannel> held) {
        Map<Boolean, List<PeerChannel>> byRank = some.stream()
                .filter(channel -> held.applyAsLong(channel) > 0)
                .collect(Collectors.partitioningBy(PeerChannel::isEssential));
        boolean validatorsHoldMore = total(byRank.get(true), held) > total(byRank.get(false), held);
        return byRank.get(validatorsHoldMore).stream().max(Comparator.comparingLong(held));
    }

    /** Releases the shares. Idempotent. */
    void close() {
        queues.close();
        unfinished.close();
    }
}
