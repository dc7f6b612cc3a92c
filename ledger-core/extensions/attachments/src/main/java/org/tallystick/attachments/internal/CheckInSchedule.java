package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.tallystick.attachments.internal.IoFutures.step;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Schedules a custodian's check-ins: after downtime, after a consent change, and after new files. Runs one check-in at a time. */
final class CheckInSchedule {

    /** Minimum interval between check-ins for new files, and between retries of a rejected one. */
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private final CustodianStore store;
    private final CustodianStore.Registry registry;
    private final LongSupplier nanoTime;
    private boolean advancedSinceStart;
    private long filesMarked;
    private long markedAt;
    private Optional<StoreLossException> rejection = Optional.empty();
    private long rejectedAt;

    CheckInSchedule(CustodianStore store, CustodianStore.Registry registry, LongSupplier nanoTime) {
        this.store = store;
        this.registry = registry;
        this.nanoTime = nanoTime;
        this.markedAt = nanoTime.getAsLong() - INTERVAL.toNanos();
    }

    /** Checks in now. The first success also advances the store's mark. */
    CompletableFuture<Void> checkInNow(List<String> holdsFor) throws IOException {
        if (rejection.isPresent() && !hasIntervalElapsed(rejectedAt)) {
            throw rejection.get();
        }
        return store.checkIn(registry, holdsFor)
                .exceptionallyCompose(IoFutures.catching(StoreLossException.class, this::onRejected))
                .thenCompose(step(accepted -> onAccepted(holdsFor)));
    }

    private CompletableFuture<Void> onRejected(StoreLossException loss) {
        rejection = Optional.of(loss);
        rejectedAt = nanoTime.getAsLong();
        return failedFuture(loss);
    }

    private CompletableFuture<Void> onAccepted(List<String> holdsFor) throws IOException {
        rejection = Optional.empty();
        if (advancedSinceStart && !store.files().label().lossDeclared()) {
            return IoFutures.done();
        }
        return store.advance(registry, holdsFor).thenRun(() -> advancedSinceStart = true);
    }

    /** Advances the mark if files were added, so that a stale copy of the store is detected. Only while the node is up to date. */
    CompletableFuture<Void> afterNewFiles(List<String> holdsFor) throws IOException {
        long written = store.files().written();
        if (written == filesMarked || !hasIntervalElapsed(markedAt)) {
            return IoFutures.done();
        }
        return store.advance(registry, holdsFor).thenRun(() -> {
            filesMarked = written;
            markedAt = nanoTime.getAsLong();
        });
    }

    private boolean hasIntervalElapsed(long since) {
        return nanoTime.getAsLong() - since >= INTERVAL.toNanos();
    }
}
