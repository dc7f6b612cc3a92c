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
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.VoteJournal;

/**
 * Enforces "durable before visible": an engine's ordered effects run only after all records that it persisted before them are
 * on disk. Uses group commit: records that accumulate while the disk is busy share one sync.
 */
public final class DurableEffectQueue {
    /** If a sync takes longer than this, the engine continues concurrently and its next records share a sync. */
    private static final long MAX_INLINE_SYNC_NANOS = 2_000_000;

    private final VoteJournal journal;
    private final Consumer<SigningPosition> watermark;
    private final Executor thread;
    private final BooleanSupplier isEngineIdle;
    private final Consumer<Effect> visible;
    private final NodeLifecycle lifecycle;
    private final LongSupplier nanoTime;
    private final Deque<Effect> waiting = new ArrayDeque<>(); // guarded by this
    private boolean busy; // guarded by this
    private volatile long lastSync; // in nanoseconds

    /**
     * @param watermark raises the signing watermark; called after the sync, so that it never exceeds the journal
     * @param thread runs one task at a time, without blocking the engine's thread
     * @param isEngineIdle whether the engine is idle; if so, a fast sync runs on its own thread, since a hand-off takes about
     *     as long
     * @param visible executes all effects other than persisting
     */
    public DurableEffectQueue(
            VoteJournal journal,
            Consumer<SigningPosition> watermark,
            Executor thread,
            BooleanSupplier isEngineIdle,
            Consumer<Effect> visible,
            NodeLifecycle lifecycle,
            LongSupplier nanoTime) {
        this.journal = journal;
        this.watermark = watermark;
        this.thread = thread;
        this.isEngineIdle = isEngineIdle;
        this.visible = visible;
        this.lifecycle = lifecycle;
        this.nanoTime = nanoTime;
    }

    /** Enqueues effects in emission order. Call only on the engine thread. */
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
        } else if (lastSync <= MAX_INLINE_SYNC_NANOS && isEngineIdle.getAsBoolean()) {
            drain();
        } else {
            thread.execute(this::drain);
        }
    }

    private static boolean isForJournal(Effect effect) {
        return effect instanceof Effect.Persist
                || effect instanceof Effect.RaiseWatermark
                || effect instanceof Effect.Discard;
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
            lifecycle.fail(e); // the queue stays busy permanently, so unsynced messages are never sent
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
        SigningPosition signed = SigningPosition.NONE;
        for (Effect effect : batch) {
            if (effect instanceof Effect.Persist persist) {
                entries.add(
                        new VoteJournal.Entry(persist.position(), persist.data().toArray()));
            } else if (effect instanceof Effect.Discard old) {
                discard = Math.max(discard, old.belowPosition());
            } else if (effect instanceof Effect.RaiseWatermark raise
                    && raise.position().isAfter(signed)) {
                signed = raise.position();
            }
        }
        if (!entries.isEmpty()) {
            long before = nanoTime.getAsLong();
            journal.append(entries);
            lastSync = nanoTime.getAsLong() - before;
        }
        if (signed.isAfter(SigningPosition.NONE)) {
            watermark.accept(signed);
        }
        if (discard != Long.MIN_VALUE) {
            journal.discardBelow(discard);
        }
    }
}
