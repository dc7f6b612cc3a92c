package org.tallystick.internal.mempool;

import java.util.Optional;
import org.tallystick.contract.members.Payer;
import org.tallystick.internal.codec.TransactionEncoder;

/**
 * Gives each transaction a place in which to wait for the check of its signatures. Some twenty sources together can fill a
 * {@link Backlog}, so the calls that keep a validator in its seat have room beside those of strangers. Safe for use by several
 * threads.
 */
final class Backlogs {
    /** Enough for a call that signs a round of staking, and for a report of evidence. */
    static final int MAX_FREE_BYTES = 2_048;

    /** The places that a peer has for small calls without a fee. */
    static final int FREE_OF_A_PEER = 16;

    /** A place that is taken. Its {@code source} names the line in which the transaction waits for its turn. */
    record Place(Backlog backlog, Object source, int size) {
        void release() {
            backlog.release(source, size);
        }
    }

    /** The line of a peer's calls without a fee, so that they do not wait behind the offers that it passes on. */
    private record FreeCalls(Object peer) {}

    private final boolean hasFees;

    /** By client; for the application's own transactions, which are not forged, by payer. */
    private final Backlog ofApplication = new Backlog(16_384, 128L << 20);

    /** For the application's own reserved calls, when clients have left no room. */
    private final Backlog spare = new Backlog(256, 4L << 20);

    /** By the organisation of the peer. Separate, so that the application is served however busy peers are. */
    private final Backlog ofPeers = new Backlog(12_288, 48L << 20);

    /** Has the places of several times as many peers as can be connected. */
    private final Backlog freeOfPeers = new Backlog(4_096, 8L << 20, FREE_OF_A_PEER);

    Backlogs(boolean hasFees) {
        this.hasFees = hasFees;
    }

    /** Whether a source stands for reserved calls that the node or its application makes itself, not for a client. */
    static boolean isOwnReserved(Object source) {
        return source instanceof Payer payer && payer.isReserved();
    }

    /** A place for a transaction of a size in bytes that the application submits or relays; empty when there is none. */
    Optional<Place> forApplication(Object source, int size) {
        Optional<Place> place = take(ofApplication, source, size);
        return place.isEmpty() && isOwnReserved(source) ? take(spare, source, size) : place;
    }

    /** A place for an encoded transaction of a peer; empty when there is none. */
    Optional<Place> forPeer(Object source, byte[] payload) {
        int size = payload.length;
        boolean isFree = hasFees && size <= MAX_FREE_BYTES && !TransactionEncoder.offersFee(payload);
        Optional<Place> place = isFree ? take(freeOfPeers, new FreeCalls(source), size) : Optional.empty();
        return place.isPresent() ? place : take(ofPeers, source, size);
    }

    private static Optional<Place> take(Backlog backlog, Object source, int size) {
        return backlog.reserve(source, size) ? Optional.of(new Place(backlog, source, size)) : Optional.empty();
    }

    /** What waits of the application and its clients. */
    Backlog ofApplication() {
        return ofApplication;
    }

    /** Bounds the heap of the two large backlogs, in bytes. Returns what they take now. */
    long limitMemory(long bytes) {
        return ofApplication.limitMemory(bytes / 2) + ofPeers.limitMemory(bytes / 2);
    }
}
