package org.tallystick.internal.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.storage.VoteJournal;

/**
 * Enforces "durable before visible": carries out an engine's ordered effects so that none of them happens before what the
 * engine persisted ahead of it is on disk. All that has piled up while the disk was busy is synced at once.
 */
public final class DurableEffectQueue {
    /** When a sync takes longer, in nanoseconds, the engine continues meanwhile, and its next records share a sync. */
    private static final long QUICK = 2_000_000;

    private final VoteJournal journal;
    private final Executor thread;
    private final BooleanSupplier isQuiet;
    private final Consumer<Effect> visible;
    private final NodeLifecycle lifecycle;
    private final LongSupplier nanoTime;
    private final Deque<Effect> waiting = new ArrayDeque<>(); // guarded by this
    private boolean busy; // guarded by this
    private volatile long lastSync; // in nanoseconds

    /**
     * @param thread runs one task at a time, while nothing else waits for the engine's thread
     * @param isQuiet whether the engine has nothing else to do, so that its own thread may as well wait for the disk, if
     *     that is fast: to wake another takes about as long
     * @param visible carries out everything but persisting
     */
    public DurableEffectQueue(
            VoteJournal journal,
            Executor thread,
            BooleanSupplier isQuiet,
            Consumer<Effect> visible,
            NodeLifecycle lifecycle,
            LongSupplier nanoTime) {
        this.journal = journal;
        this.thread = thread;
        this.isQuiet = isQuiet;
        this.visible = visible;
        this.lifecycle = lifecycle;
        this.nanoTime = nanoTime;
    }

    /** Takes effects in the order emitted. Called from the engine's thread only. */
    void submit(List<Effect> effects) {
        boolean wasBusy;
        boolean persists = effects.stream().anyMatch(DurableEffectQueue::isForJournal);
        synchronized (this) {
            wasBusy = busy;
            if (busy || persists) {
                waiting.addAll(effects);
                busy = true;
            }
        }
        if (wasBusy) {
            return; // the running task handles these too
        }
        if (!persists) {
            effects.forEach(visible); // nothing to wait for
        } else if (lastSync <= QUICK && isQuiet.getAsBoolean()) {
            drain();
        } else {
            thread.execute(this::drain);
        }
    }

    private static boolean isForJournal(Effect effect) {
        return effect instanceof Effect.Persist || effect instanceof Effect.Discard;
    }

    private void drain() {
        try {
            for (List<Effect> batch = take(); !batch.isEmpty(); batch = take()) {
                persist(batch);
                if (lifecycle.isAlive()) {
                    batch.stream().filter(effect -> !isForJournal(effect)).forEach(visible);
                }
            }
        } catch (RuntimeException e) {
            lifecycle.fail(e); // what was not synced stays unsaid, as the outbox stays busy for ever
        }
    }

    private synchronized List<Effect> take() {
        List<Effect> batch = new ArrayList<>(waiting);
        waiting.clear();
        busy = !batch.isEmpty();
        return batch;
    }

    private void persist(List<Effect> batch) {
        List<VoteJournal.Entry> entries = new ArrayList<>();
        long discard = Long.MIN_VALUE;
        for (Effect effect : batch) {
            if (effect instanceof Effect.Persist persist) {
                entries.add(
                        new VoteJournal.Entry(persist.position(), persist.data().toArray()));
            } else if (effect instanceof Effect.Discard old) {
                discard = Math.max(discard, old.belowPosition());
            }
        }
        if (!entries.isEmpty()) {
            long before = nanoTime.getAsLong();
            journal.append(entries);
            lastSync = nanoTime.getAsLong() - before;
        }
        if (discard != Long.MIN_VALUE) {
            journal.discardBelow(discard);
        }
    }
}
