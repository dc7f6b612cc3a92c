package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Decides when a holder checks in: after an absence, when its consent has changed, and after new files. For one thread. */
final class CheckInSchedule {
    /** At most one check-in in this time is for new files, or repeats one that was refused. */
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private final HolderStore store;
    private final HolderStore.Registry registry;
    private final LongSupplier nanoTime;
    private boolean advancedSinceStart;
    private long filesMarked;
    private long markedAt;
    private Optional<StoreLoss> refusal = Optional.empty();
    private long refusedAt;

    CheckInSchedule(HolderStore store, HolderStore.Registry registry, LongSupplier nanoTime) {
        this.store = store;
        this.registry = registry;
        this.nanoTime = nanoTime;
        this.markedAt = nanoTime.getAsLong() - INTERVAL.toNanos();
    }

    /** Checks in now. The first success also advances the store's mark. */
    void now(List<String> holdsFor) throws IOException {
        if (refusal.isPresent() && !isOver(refusedAt)) {
            throw refusal.get();
        }
        try {
            store.checkIn(registry, holdsFor);
            refusal = Optional.empty();
        } catch (StoreLoss loss) {
            refusal = Optional.of(loss);
            refusedAt = nanoTime.getAsLong();
            throw loss;
        }
        if (!advancedSinceStart || store.files().label().lossDeclared()) {
            store.advance(registry, holdsFor);
            advancedSinceStart = true;
        }
    }

    /** Advances the mark if files have been added, so that a copy without them is noticed. Only while the node is current. */
    void afterNewFiles(List<String> holdsFor) throws IOException {
        long written = store.files().written();
        if (written != filesMarked && isOver(markedAt)) {
            store.advance(registry, holdsFor);
            filesMarked = written;
            markedAt = nanoTime.getAsLong();
        }
    }

    private boolean isOver(long since) {
        return nanoTime.getAsLong() - since >= INTERVAL.toNanos();
    }
}
