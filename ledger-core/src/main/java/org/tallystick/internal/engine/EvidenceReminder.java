package org.tallystick.internal.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.model.Evidence;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Shows evidence to the peers again and again while it would burn stake. Gossip can be lost or crowded out, and an observer
 * cannot report by itself. It has no timer while there is no such evidence. Any thread may call this.
 */
final class EvidenceReminder {
    static final Duration PAUSE = Duration.ofSeconds(10);

    /** Few enough to be within this node's share of a peer's {@link EvidenceQueue}. */
    static final int MAX_AT_ONCE = 16;

    private final NodeRuntime runtime;
    private final Executor thread;
    private final Supplier<List<Evidence>> unpunished;
    private final Consumer<Evidence> show;
    private final AtomicBoolean isPlanned = new AtomicBoolean();
    private int next; // on the thread; all proofs take turns

    /** Both functions are called on the thread. */
    EvidenceReminder(
            NodeRuntime runtime, Executor thread, Supplier<List<Evidence>> unpunished, Consumer<Evidence> show) {
        this.runtime = runtime;
        this.thread = thread;
        this.unpunished = unpunished;
        this.show = show;
    }

    /** There may be evidence to show. */
    void plan() {
        if (isPlanned.compareAndSet(false, true)) {
            runtime.schedule(PAUSE, () -> thread.execute(this::remind));
        }
    }

    private void remind() {
        isPlanned.set(false);
        List<Evidence> open = unpunished.get();
        for (int shown = 0; shown < Math.min(open.size(), MAX_AT_ONCE); shown++) {
            next %= open.size();
            show.accept(open.get(next++));
        }
        if (!open.isEmpty()) {
            plan();
        }
    }
}
