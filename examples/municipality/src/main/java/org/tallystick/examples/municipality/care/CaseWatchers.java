package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.tallystick.examples.municipality.LongPolls;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.model.Hash;

/** The long polls of mothers' phones. All polls for one case share one future, which ends after a timeout. Thread-safe. */
final class CaseWatchers implements AutoCloseable {
    /** Well within the gateway's timeout. */
    private static final Duration LONG_POLL = Duration.ofSeconds(4);

    private final LongPolls longPolls = new LongPolls(LONG_POLL);
    private final Map<Hash, CompletableFuture<Void>> pollsByCase = new ConcurrentHashMap<>();

    /**
     * Returns the version number of a case: at once if it is not {@code seen}, and otherwise after a change or the timeout.
     * The number is that of before the wait, so the phone asks again.
     */
    CompletableFuture<Integer> watch(Hash id, int seen, IntSupplier currentVersion) {
        // Registered before the version is read, so that no change falls between the two.
        CompletableFuture<Void> poll = pollsByCase.computeIfAbsent(id, absent -> longPolls.start());
        poll.thenRun(() -> pollsByCase.remove(id, poll));
        int version = currentVersion.getAsInt();
        return version == seen ? poll.thenApply(ended -> version) : CompletableFuture.completedFuture(version);
    }

    /** Ends the polls for a case that has changed, and returns the case. */
    StoredCase changed(StoredCase kept) {
        Optional.ofNullable(pollsByCase.remove(kept.id())).ifPresent(poll -> poll.complete(null));
        return kept;
    }

    @Override
    public void close() {
        longPolls.close();
    }
}
