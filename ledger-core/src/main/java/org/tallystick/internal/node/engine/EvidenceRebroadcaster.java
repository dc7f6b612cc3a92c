package org.tallystick.internal.node.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.model.Evidence;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Periodically rebroadcasts evidence that would slash stake. Gossip can be lost or dropped under load, and an observer cannot
 * submit evidence itself. No timer runs while there is no such evidence. Thread-safe.
 */
final class EvidenceRebroadcaster {
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Small enough to fit this node's fair share of a peer's {@link EvidenceQueue}. */
    static final int MAX_PER_ROUND = 16;

    private final NodeRuntime runtime;
    private final Executor thread;
    private final Supplier<List<Evidence>> slashable;
    private final Consumer<Evidence> broadcast;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private int next; // round-robin cursor; on the thread

    /** Both functions are called on {@code thread}. */
    EvidenceRebroadcaster(
            NodeRuntime runtime, Executor thread, Supplier<List<Evidence>> slashable, Consumer<Evidence> broadcast) {
        this.runtime = runtime;
        this.thread = thread;
        this.slashable = slashable;
        this.broadcast = broadcast;
    }

    /** Schedules a rebroadcast, since there may be evidence to send. */
    void schedule() {
        if (isScheduled.compareAndSet(false, true)) {
            runtime.schedule(INTERVAL, () -> thread.execute(this::rebroadcast));
        }
    }

    private void rebroadcast() {
        isScheduled.set(false);
        List<Evidence> open = slashable.get();
        for (int shown = 0; shown < Math.min(open.size(), MAX_PER_ROUND); shown++) {
            next %= open.size();
            broadcast.accept(open.get(next++));
        }
        if (!open.isEmpty()) {
            schedule();
        }
    }
}
