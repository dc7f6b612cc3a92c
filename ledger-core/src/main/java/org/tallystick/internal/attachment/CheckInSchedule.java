package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.tallystick.internal.attachment.Steps.step;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Decides when a holder checks in: after an absence, when its consent has changed, and after new files. One check-in at a time. */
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
    CompletableFuture<Void> now(List<String> holdsFor) throws IOException {
        if (refusal.isPresent() && !isOver(refusedAt)) {
            throw refusal.get();
        }
        return store.checkIn(registry, holdsFor)
                .exceptionallyCompose(Steps.catching(StoreLoss.class, this::refused))
                .thenCompose(step(accepted -> accepted(holdsFor)));
    }

    private CompletableFuture<Void> refused(StoreLoss loss) {
        refusal = Optional.of(loss);
        refusedAt = nanoTime.getAsLong();
        return failedFuture(loss);
    }

    private CompletableFuture<Void> accepted(List<String> holdsFor) throws IOException {
        refusal = Optional.empty();
        if (advancedSinceStart && !store.files().label().lossDeclared()) {
            return Steps.done();
        }
        return store.advance(registry, holdsFor).thenRun(() -> advancedSinceStart = true);
    }

    /** Advances the mark if files have been added, so that a copy without them is noticed. Only while the node is current. */
    CompletableFuture<Void> afterNewFiles(List<String> holdsFor) throws IOException {
        long written = store.files().written();
        if (written == filesMarked || !isOver(markedAt)) {
            return Steps.done();
        }
        return store.advance(registry, holdsFor).thenRun(() -> {
            filesMarked = written;
            markedAt = nanoTime.getAsLong();
        });
    }

    private boolean isOver(long since) {
        return nanoTime.getAsLong() - since >= INTERVAL.toNanos();
    }
}
