package org.tallystick.p2p;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.tallystick.model.Hash;
import org.tallystick.spi.transport.LinkStatus;

/**
 * Tracks in-flight requests for the announced items of one topic. Each item is requested from one peer at a time, falling back
 * to the next announcer. A received item stays here briefly so that it is not fetched again while the listener validates it. If
 * the listener does not publish it in time, for example because the content does not match the id, it may be requested from
 * another peer. Bounded in number. I/O thread only.
 */
final class FetchTracker {
    /** While the table is full, each peer is still guaranteed its limit divided by this. */
    private static final int GUARANTEED_PART = 16;

    private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(2);

    /** Limits how long a peer can delay an item by sending other data. */
    private static final int MAX_EXTENSIONS = 14;

    private final IoThread io;
    private final Duration requestTimeout;
    private final int max;
    private final int maxPerPeer;
    private final Consumer<Hash> onRetry;
    private final Map<Hash, Fetch> byId = new HashMap<>();
    private final Map<PeerChannel, Integer> inFlightByPeer = new HashMap<>();
    private final Timers requests = new Timers();
    private final Timers validations = new Timers();

    /** {@code onRetry} receives items that the peer did not deliver in time, or that were not usable. */
    FetchTracker(IoThread io, Duration requestTimeout, int max, int maxPerPeer, Consumer<Hash> onRetry) {
        this.io = io;
        this.requestTimeout = requestTimeout;
        this.max = max;
        this.maxPerPeer = maxPerPeer;
        this.onRetry = onRetry;
    }

    /** Records another announcer of an in-flight item; false if the item is not in flight. */
    boolean addAnnouncer(Hash id, PeerChannel peer) {
        Fetch fetch = byId.get(id);
        if (fetch == null) {
            return false;
        }
        if (fetch.from != peer && !fetch.others.contains(peer)) {
            fetch.others.removeIf(other -> !other.isUp()); // bounds the list by the number of peers
            fetch.others.add(peer);
        }
        return true;
    }

    /** Records a request to a peer. Returns false if too many are in flight, in which case it must not be sent. */
    boolean tryStart(Hash id, PeerChannel peer) {
        Fetch fetch = byId.get(id);
        boolean hasCapacity = fetch == null ? tryEvict() : byId.size() <= max;
        if (inFlightByPeer.getOrDefault(peer, 0)
                >= (hasCapacity ? maxPerPeer : Math.max(1, maxPerPeer / GUARANTEED_PART))) {
            return false;
        }
        if (fetch == null) {
            fetch = new Fetch();
            byId.put(id, fetch);
        }
        release(fetch);
        fetch.from = peer;
        fetch.arrived = false;
        inFlightByPeer.merge(peer, 1, Integer::sum);
        fetch.extensions = 0;
        fetch.bytesReceived = peer.bulkBytesReceived();
        requests.add(id, fetch, requestTimeout);
        return true;
    }

    /**
     * Records an item's arrival; false for a duplicate from the same peer. Another peer's copy is delivered too, or an attacker
     * that is always first could suppress the genuine item.
     */
    boolean arrived(Hash id, PeerChannel peer) {
        Fetch fetch = byId.get(id);
        if (fetch == null) {
            if (!tryEvict()) {
                return true; // not tracked; at worst it is fetched again
            }
            fetch = new Fetch();
            byId.put(id, fetch);
        } else if (fetch.arrived) {
            addAnnouncer(id, peer);
            return fetch.from != peer;
        } else if (fetch.from != peer) {
            fetch.others.remove(peer);
            fetch.others.add(fetch.from);
        }
        release(fetch);
        fetch.from = peer;
        fetch.arrived = true;
        validations.add(id, fetch, VALIDATION_TIMEOUT);
        return true;
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /** The number of queued timers, including stale ones. */
    int timerCount() {
        return requests.queue.size() + validations.queue.size();
    }

    /** Whether the item was requested from this peer and has not arrived. */
    boolean awaits(Hash id, PeerChannel peer) {
        Fetch fetch = byId.get(id);
        return fetch != null && !fetch.arrived && fetch.from == peer;
    }

    /** Returns the next connected peer that has the item; if there is none, drops the item and returns null. */
    PeerChannel next(Hash id) {
        Fetch fetch = byId.get(id);
        if (fetch == null) {
            return null;
        }
        PeerChannel other = fetch.others.poll();
        while (other != null && !other.isUp()) {
            other = fetch.others.poll();
        }
        if (other == null) {
            end(id);
        }
        return other;
    }

    /** Stops tracking an item that this node now has or does not want, and passes each peer that has it to the callback. */
    void end(Hash id, Consumer<PeerChannel> onSource) {
        Fetch fetch = byId.get(id);
        if (fetch != null) {
            if (fetch.arrived) {
                onSource.accept(fetch.from);
            }
            fetch.others.forEach(onSource);
            end(id);
        }
    }

    /** Reassigns the requests of a disconnected peer. */
    void onDisconnected(PeerChannel peer) {
        byId.entrySet().stream()
                .filter(entry -> entry.getValue().from == peer && !entry.getValue().arrived)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(onRetry);
        inFlightByPeer.remove(peer);
    }

    /** Tries to free an entry by evicting a received but unpublished item, unless another peer has it too. */
    private boolean tryEvict() {
        while (byId.size() >= max) {
            Hash oldest = validations.pollOldest();
            if (oldest == null) {
                return false;
            }
            onRetry.accept(oldest);
        }
        return true;
    }

    private void end(Hash id) {
        Fetch fetch = byId.remove(id);
        if (fetch != null) {
            release(fetch);
        }
    }

    /** Restarts a request's timer if the peer is delivering, since a second copy would compete with the first. */
    private boolean tryExtend(Hash id, Fetch fetch) {
        long received = fetch.from.bulkBytesReceived();
        if (fetch.arrived
                || !LinkStatus.isProgress(received - fetch.bytesReceived, requestTimeout)
                || fetch.extensions == MAX_EXTENSIONS) {
            return false;
        }
        fetch.extensions++;
        fetch.bytesReceived = received;
        requests.add(id, fetch, requestTimeout);
        return true;
    }

    private void release(Fetch fetch) {
        fetch.round++; // invalidates this round's timer
        if (fetch.from != null && !fetch.arrived) {
            inFlightByPeer.computeIfPresent(fetch.from, (peer, count) -> count > 1 ? count - 1 : null);
        }
        fetch.from = null;
    }

    private static final class Fetch {
        final Deque<PeerChannel> others = new ArrayDeque<>(2);
        PeerChannel from;
        boolean arrived;
        int round;
        int extensions;
        long bytesReceived; // from that peer, when the timer was set
    }

    private record Timer(Hash id, Fetch fetch, int round, long deadline) {
        boolean isStale() {
            return fetch.round != round;
        }
    }

    /** A FIFO queue of timers with equal duration, served by one scheduled task. */
    private final class Timers {
        private final Deque<Timer> queue = new ArrayDeque<>();
        private boolean scheduled;

        void add(Hash id, Fetch fetch, Duration length) {
            // A peer can complete any number of fetches queued behind one that it leaves pending.
            if (queue.size() > 2 * Math.max(max, byId.size())) {
                queue.removeIf(Timer::isStale);
            }
            queue.add(new Timer(id, fetch, fetch.round, io.now() + length.toNanos()));
            schedule();
        }

        /** Removes the oldest live timer; null if there is none. */
        Hash pollOldest() {
            skipStale();
            return queue.isEmpty() ? null : queue.poll().id;
        }

        private void skipStale() {
            while (!queue.isEmpty() && queue.peek().isStale()) {
                queue.poll();
            }
        }

        private void schedule() {
            skipStale();
            if (!queue.isEmpty() && !scheduled) {
                scheduled = true;
                io.schedule(Duration.ofNanos(Math.max(1_000_000, queue.peek().deadline - io.now())), this::expire);
            }
        }

        private void expire() {
            scheduled = false;
            long now = io.now();
            while (!queue.isEmpty() && queue.peek().deadline - now <= 0) {
                Timer timer = queue.poll();
                if (!timer.isStale() && !tryExtend(timer.id, timer.fetch)) {
                    onRetry.accept(timer.id);
                }
            }
            schedule();
        }
    }
}
