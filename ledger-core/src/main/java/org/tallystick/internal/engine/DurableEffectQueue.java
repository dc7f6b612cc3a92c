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
 * A write-ahead queue: an engine's messages and finalizations run only after the records that it persisted before them are on disk.
 *
 * <p>This is what prevents double signing after a crash: a vote that any peer has seen is in the journal. Records that accumulate
 * while the disk is busy share one sync (group commit). The consensus thread submits. One thread at a time drains: the consensus
 * thread itself if it is idle and the disk is fast, otherwise the {@code journal} thread.
 */
public final class DurableEffectQueue {
    /** If a sync takes longer than this, the engine continues concurrently and its next records share a sync. */
    private static final long MAX_INLINE_SYNC_NANOS = 2_000_000;

    private final VoteJournal journal;
    private final Consumer<SigningPosition> watermark;
    private final Executor executor;
    private final BooleanSupplier isEngineIdle;
    private final Consumer<Effect> effectHandler;
    private final NodeLifecycle lifecycle;
    private final LongSupplier nanoTime;
    private final Deque<Effect> waiting = new ArrayDeque<>(); // guarded by this
    private boolean isDraining; // guarded by this
    private volatile long lastSyncNanos;

    /**
     * @param watermark raises the signing watermark; called after the sync, so that it never exceeds the journal
     * @param executor runs one task at a time, without blocking the consensus thread
     * @param isEngineIdle whether the engine is idle; if so, a fast sync runs on the consensus thread, since a hand-off
     *     to the {@code journal} thread takes about as long
     * @param effectHandler executes all effects other than persisting
     */
    public DurableEffectQueue(
            VoteJournal journal,
            Consumer<SigningPosition> watermark,
            Executor executor,
            BooleanSupplier isEngineIdle,
            Consumer<Effect> effectHandler,
            NodeLifecycle lifecycle,
            LongSupplier nanoTime) {
        this.journal = journal;
        this.watermark = watermark;
        this.executor = executor;
        this.isEngineIdle = isEngineIdle;
        this.effectHandler = effectHandler;
        this.lifecycle = lifecycle;
        this.nanoTime = nanoTime;
    }

    /** Returns whether an effect must keep its order relative to journal writes. */
    static boolean accepts(Effect effect) {
        return isForJournal(effect)
                || effect instanceof Effect.Send
                || effect instanceof Effect.Broadcast
                || effect instanceof Effect.Finalize;
    }

    /** Enqueues effects in emission order. Call only on the consensus thread. */
    void submit(List<Effect> effects) {
        boolean wasDraining;
        boolean persists = effects.stream().anyMatch(DurableEffectQueue::isForJournal);
        synchronized (this) {
            wasDraining = isDraining;
            if (isDraining || persists) {
                waiting.addAll(effects);
                isDraining = true;
            }
        }
        if (wasDraining) {
            return; // the running task handles these too
        }
        if (!persists) {
            effects.forEach(effectHandler); // nothing to wait for
        } else if (lastSyncNanos <= MAX_INLINE_SYNC_NANOS && isEngineIdle.getAsBoolean()) {
            drain();
        } else {
            executor.execute(this::drain);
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
                    batch.stream().filter(effect -> !isForJournal(effect)).forEach(effectHandler);
                }
            }
        } catch (RuntimeException e) {
            lifecycle.fail(e); // the queue stays busy permanently, so unsynced messages are never sent
        }
    }

    private synchronized List<Effect> take() {
        List<Effect> batch = new ArrayList<>(waiting);
        waiting.clear();
        isDraining = !batch.isEmpty();
        return batch;
    }

    /** Appends and syncs the records, then raises the watermark, then discards obsolete records. */
    private void persist(List<Effect> batch) {
        List<VoteJournal.Entry> entries = new ArrayList<>();
        long discardBelow = Long.MIN_VALUE;
        SigningPosition signed = SigningPosition.NONE;
        for (Effect effect : batch) {
            if (effect instanceof Effect.Persist persist) {
                entries.add(
                        new VoteJournal.Entry(persist.position(), persist.data().toArray()));
            } else if (effect instanceof Effect.Discard discard) {
                discardBelow = Math.max(discardBelow, discard.belowPosition());
            } else if (effect instanceof Effect.RaiseWatermark raise
                    && raise.position().isAfter(signed)) {
                signed = raise.position();
            }
        }
        if (!entries.isEmpty()) {
            long before = nanoTime.getAsLong();
            journal.append(entries);
            lastSyncNanos = nanoTime.getAsLong() - before;
        }
        if (signed.isAfter(SigningPosition.NONE)) {
            watermark.accept(signed);
        }
        if (discardBelow != Long.MIN_VALUE) {
            journal.discardBelow(discardBelow);
        }
    }
}
