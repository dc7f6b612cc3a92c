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

/**
 * A ledger's shares of the port's memory for frames, and the choice of the channel that ends when they have no room.
 *
 * <p>A share bounds what one ledger takes, but a node that is a member of many can fill all their shares and leave nothing. So the
 * node that holds most on the whole port gives way first, if it holds more than the ledger that is short. I/O thread only, except
 * for {@link #onNoRoomFor}.
 */
final class LedgerMemory {
    /** Frames may be dropped in great numbers, and each search looks at all channels of the port. */
    private static final Duration SEARCH_INTERVAL = Duration.ofMillis(100);

    private final IoThread io;
    private final Collection<PeerLink> links;
    private final Collection<PeerChannel> channels;
    private final ByteBudget.Share queues;
    private final ByteBudget.Share unfinished;
    private final AtomicBoolean searchedLately = new AtomicBoolean();

    /** {@code channels} has those of the ledger, as they come and go. */
    LedgerMemory(PortParts port, IoThread io, Collection<PeerChannel> channels) {
        this.io = io;
        this.links = port.links();
        this.channels = channels;
        this.queues = port.budgets().queues().share();
        this.unfinished = port.budgets().unfinished().share();
    }

    ByteBudget.Share queues() {
        return queues;
    }

    /** A frame for a channel was dropped, as the share had no room. Makes room for the next. For any thread. */
    void onNoRoomFor(OutFrame frame, PeerChannel to) {
        int bytes = frame.cost();
        if (frame.type().lane() == SendPriority.URGENT) {
            io.execute(() -> makeRoomForUrgent(bytes));
        } else if (searchedLately.compareAndSet(false, true)) {
            io.execute(() -> {
                io.schedule(SEARCH_INTERVAL, () -> searchedLately.set(false));
                makeRoomForOther(bytes, to);
            });
        }
    }

    private void makeRoomForUrgent(int bytes) {
        if (!queues.hasRoom(bytes)) { // else a peer has been shed for it already
            ofLargerNode(PeerChannel::queuedBytes, bytes)
                    .or(() -> largest(channels, PeerChannel::queuedBytes))
                    .ifPresent(LedgerMemory::shedSlow);
        }
    }

    private void makeRoomForOther(int bytes, PeerChannel to) {
        boolean canShed = true;
        while (canShed && !queues.hasRoomLeavingReserve(bytes)) {
            canShed = shedOneFor(bytes, to);
        }
    }

    /** Makes room for the frame that awaits it, or drops it. Room for a later frame would be taken again by those that gave way. */
    void admit(OutFrame frame, PeerChannel to) {
        while (!to.outbox().tryToAdmit()) {
            if (!shedOneFor(frame.cost(), to)) {
                to.outbox().dropApplicant();
                io.schedule(SEARCH_INTERVAL, to.outbox()::allowApplicant);
                return;
            }
        }
    }

    /**
     * Returns whether a channel has given way to a frame that is not urgent. Such a frame is not worth a channel of its own receiver,
     * which may only be catching up in many ledgers. Within the ledger, urgent frames count last: a validator for which a large
     * proposal waits must not go before the slow readers of blocks.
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

    /** Age counts too, or many peers that each hold a little less would displace one that has just begun to read an answer. */
    private Optional<PeerChannel> slowest() {
        long now = io.now();
        return largest(channels, channel -> channel.outbox().backlogWeight(now));
    }

    private Optional<PeerChannel> largerThan(PeerChannel receiver, ToLongFunction<PeerChannel> held, int wanted) {
        return largest(channels, held)
                .filter(channel -> held.applyAsLong(channel) > held.applyAsLong(receiver) + wanted);
    }

    private static void shedSlow(PeerChannel channel) {
        channel.end(DisconnectReason.TOO_SLOW, "it reads too slowly, and memory is short");
    }

    /** The unfinished frames of a channel have grown or shrunk. Above the ledger's share, ends a channel. */
    void onUnfinished(int change) {
        boolean fits = change < 0 || unfinished.hasRoom(change);
        unfinished.force(change);
        if (!fits) {
            ofLargerNode(PeerChannel::unfinishedBytes, 0)
                    .or(() -> largest(channels, PeerChannel::unfinishedBytes))
                    .ifPresent(most -> most.end(
                            DisconnectReason.OVERLOAD, "too many bytes of unfinished messages from all peers"));
        }
    }

    /** The largest channel of the node that holds most on the port, if that is more than this ledger holds and wants. */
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

    /** The largest of the validators or of the other peers, whichever hold more; else many small peers would outweigh a validator. */
    private static Optional<PeerChannel> largest(Collection<PeerChannel> some, ToLongFunction<PeerChannel> held) {
        Map<Boolean, List<PeerChannel>> byRank = some.stream()
                .filter(channel -> held.applyAsLong(channel) > 0)
                .collect(Collectors.partitioningBy(PeerChannel::isEssential));
        boolean validatorsHoldMore = total(byRank.get(true), held) > total(byRank.get(false), held);
        return byRank.get(validatorsHoldMore).stream().max(Comparator.comparingLong(held));
    }

    /** Gives the shares back. Idempotent. */
    void close() {
        queues.close();
        unfinished.close();
    }
}
