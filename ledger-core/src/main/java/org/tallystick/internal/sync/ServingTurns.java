package org.tallystick.internal.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Runs the requests of peers on one thread, for a quarter of the time at most, after a burst of five seconds. A peer whose last
 * answer took long goes behind the others, so the rests fall on the peers that cause them. A peer has at most two requests here;
 * further ones are dropped. Safe for use by several threads.
 */
final class ServingTurns {
    private static final int MAX_PER_PEER = 2;
    private static final int ELAPSED_PER_SERVED = 4;
    private static final long BURST_NANOS = Duration.ofSeconds(5).toNanos();

    /** A disk that has stalled once must not cause a rest in which all requests time out. */
    private static final long MAX_DEBT_NANOS = Duration.ofMillis(500).toNanos();

    private record Waiting(NodeId peer, long since, Runnable answer) {}

    private final NodeRuntime runtime;
    private final Executor thread;

    // All guarded by this.
    private final List<Waiting> waiting = new ArrayList<>(); // as they arrived
    private final Map<NodeId, Integer> unanswered = new HashMap<>();
    private final Map<NodeId, Long> nextTurn = new HashMap<>(); // dropped when it has come and the peer has no request
    private long credit = BURST_NANOS;
    private long creditedAt;
    private boolean rests;

    /** @param thread runs one task at a time */
    ServingTurns(NodeRuntime runtime, Executor thread) {
        this.runtime = runtime;
        this.thread = thread;
        this.creditedAt = runtime.nanoTime();
    }

    /** Has a request answered when its turn comes. */
    void add(NodeId peer, Runnable answer) {
        synchronized (this) {
            if (unanswered.getOrDefault(peer, 0) == MAX_PER_PEER) {
                return;
            }
            unanswered.merge(peer, 1, Integer::sum);
            waiting.add(new Waiting(peer, runtime.nanoTime(), answer));
        }
        thread.execute(this::serveNext);
    }

    /** Drops the waiting requests of a peer that has gone. Else peers that come under ever new keys would fill the line. */
    synchronized void disconnected(NodeId peer) {
        int before = waiting.size();
        waiting.removeIf(request -> request.peer().equals(peer));
        release(peer, before - waiting.size());
    }

    private void serveNext() {
        long start = runtime.nanoTime();
        takeNext(start).ifPresent(request -> {
            try {
                request.answer().run();
            } finally {
                charge(request.peer(), start, runtime.nanoTime());
            }
        });
    }

    private synchronized Optional<Waiting> takeNext(long now) {
        if (rests || waiting.isEmpty()) {
            return Optional.empty();
        }
        credit = Math.min(BURST_NANOS, credit + (now - creditedAt) / ELAPSED_PER_SERVED);
        creditedAt = now;
        if (credit < 0) {
            rests = true;
            runtime.schedule(Duration.ofNanos(-credit * ELAPSED_PER_SERVED), this::resume);
            return Optional.empty();
        }
        Optional<Waiting> next = waiting.stream().min(Comparator.comparingLong(request -> nanosToTurn(request, now)));
        next.ifPresent(waiting::remove);
        return next;
    }

    /** Negative if the turn has come. No turn comes before its request, so new requests overtake an old one only for a while. */
    private long nanosToTurn(Waiting request, long now) {
        return Math.max(request.since() - now, nextTurn.getOrDefault(request.peer(), request.since()) - now);
    }

    /** The peer's next turn is when every peer that waits could have had an answer as long as this one. */
    private synchronized void charge(NodeId peer, long start, long end) {
        long spent = end - start;
        credit = Math.max(-MAX_DEBT_NANOS, credit - spent);
        if (spent > 0) {
            long turn = end + Math.min(spent, MAX_DEBT_NANOS) * ELAPSED_PER_SERVED * unanswered.size();
            nextTurn.merge(peer, turn, (earlier, later) -> later - earlier > 0 ? later : earlier);
        }
        release(peer, 1);
        nextTurn.entrySet().removeIf(turn -> turn.getValue() - end <= 0 && !unanswered.containsKey(turn.getKey()));
    }

    private synchronized void release(NodeId peer, int places) {
        unanswered.computeIfPresent(peer, (unused, count) -> count > places ? count - places : null);
    }

    private void resume() {
        int requests;
        synchronized (this) {
            rests = false;
            requests = waiting.size();
        }
        for (int i = 0; i < requests; i++) {
            thread.execute(this::serveNext);
        }
    }
}
