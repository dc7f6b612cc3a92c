package org.tallystick.internal.node.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.VoteJournal;

/**
 * A write-ahead queue: an engine's messages and finalizations run only after the records that it persisted before them are on disk.
 *
 * <p>This is what prevents double signing after a crash: a vote that any peer has seen is in the journal. Records that accumulate
 * while the disk is busy share one sync (group commit). The consensus thread submits, and a task of the {@code journal}
 * executor drains.
 */
public final class DurableEffectQueue {
    private final VoteJournal journal;
    private final Consumer<SigningPosition> watermark;
    private final Executor executor;
    private final Consumer<Effect> effectHandler;
    private final NodeLifecycle lifecycle;
    private final LongSupplier nanoTime;
    private final Deque<Effect> waiting = new ArrayDeque<>(); // guarded by this
    private boolean isDraining; // guarded by this
    private volatile long writeStartedAt; // 0 between writes

    /**
     * @param watermark raises the signing watermark; called after the sync, so that it never exceeds the journal
     * @param executor runs one task at a time, without blocking the consensus thread
     * @param effectHandler executes all effects other than persisting
     */
    public DurableEffectQueue(
            VoteJournal journal,
            Consumer<SigningPosition> watermark,
            Executor executor,
            Consumer<Effect> effectHandler,
            NodeLifecycle lifecycle,
            LongSupplier nanoTime) {
        this.journal = journal;
        this.watermark = watermark;
        this.executor = executor;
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
        boolean persists = false;
        for (Effect effect : effects) {
            persists |= isForJournal(effect);
        }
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
        } else {
            executor.execute(this::drain);
        }
    }

    /** Returns the nanoseconds spent on the current write, or 0. */
    long busyFor() {
        long since = writeStartedAt;
        return since == 0 ? 0 : Math.max(0, nanoTime.getAsLong() - since);
    }

    private static boolean isForJournal(Effect effect) {
        return effect instanceof Effect.Persist
                || effect instanceof Effect.RaiseWatermark
                || effect instanceof Effect.Discard;
    }

    private void drain() {
        try {
            for (List<Effect> batch = take(); !batch.isEmpty(); batch = take()) {
                writeStartedAt = nanoTime.getAsLong();
                persist(batch);
                writeStartedAt = 0;
                for (Effect effect : batch) {
                    if (!isForJournal(effect) && lifecycle.isAlive()) {
                        effectHandler.accept(effect);
                    }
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
            journal.append(entries);
        }
        if (signed.isAfter(SigningPosition.NONE)) {
            watermark.accept(signed);
        }
        if (discardBelow != Long.MIN_VALUE) {
            journal.discardBelow(discardBelow);
        }
    }
}
