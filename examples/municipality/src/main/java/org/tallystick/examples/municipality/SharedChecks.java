package org.tallystick.examples.municipality;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.Hash;

/**
 * The running and recent checks of the population register, which requests share. A request waits only briefly for the register, but
 * once the register has ended any access, it waits until that has taken effect. Holds only ids and times. Thread-safe.
 */
final class SharedChecks {
    /** How long the register's answer is used. */
    static final Duration MAX_AGE = Duration.ofMinutes(2);

    /** How long a failure is used, which bounds the queries during an outage. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** After a timeout, new checks get the short wait for this long, or until the register answers. */
    static final Duration OUTAGE_PERIOD = Duration.ofMinutes(1);

    private static final int SHORT_WAIT_DIVISOR = 12;

    /** Beyond this, the oldest is dropped and its next request starts a new check. */
    private static final int MAX_CHECKS = 100_000;

    private final InstantSource clock;
    private final Duration maxWait;
    private final Map<Hash, Check> checks = new LinkedHashMap<>(); // guarded by this; the oldest first
    private volatile Instant outageEnd = Instant.MIN;

    /** @param isSafe false if access has ended, and that may not have taken effect */
    private record Outcome(boolean isSafe, Instant since, Duration lifetime) {
        boolean isValid(Instant now) {
            return !now.isBefore(since) && now.isBefore(since.plus(lifetime));
        }
    }

    /** One comparison with the register. The first outcome counts. */
    final class Check {
        private final Instant started = clock.instant();
        private final boolean isDuringOutage = started.isBefore(outageEnd)
                && !outageEnd.isAfter(clock.instant().plus(OUTAGE_PERIOD));
        private final long deadline = System.nanoTime() + maxWait().toNanos();
        private final CompletableFuture<Void> response = new CompletableFuture<>();
        private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

        /** Returns the time from this check's start during which requests wait for the register. */
        Duration maxWait() {
            return isDuringOutage ? maxWait.dividedBy(SHORT_WAIT_DIVISOR) : maxWait;
        }

        /** Reports that the register has answered. From here on, requests wait for {@link #succeed} or {@link #fail}. */
        void answered() {
            outageEnd = Instant.MIN;
            response.complete(null);
        }

        /** Reports that access agrees with the answer. */
        void succeed() {
            end(new Outcome(/* isSafe= */ true, started, MAX_AGE));
        }

        /** Before an answer this keeps existing access, and after it this rejects the requests. Does nothing after a success. */
        void fail() {
            end(new Outcome(/* isSafe= */ !response.isDone(), clock.instant(), RETRY_DELAY));
        }

        /** Takes over the progress and the outcome of another check. */
        void follow(Check other) {
            other.response.thenRun(() -> response.complete(null));
            other.outcome.thenAccept(this::end);
        }

        private void end(Outcome result) {
            outcome.complete(result);
            response.complete(null);
        }

        private boolean isValid(Instant now) {
            return !outcome.isDone() || outcome.join().isValid(now);
        }
    }

    /** @param maxWait see {@link Check#maxWait}; it is a twelfth of this during an outage */
    SharedChecks(InstantSource clock, Duration maxWait) {
        this.clock = clock;
        this.maxWait = maxWait;
    }

    Check newCheck() {
        return new Check();
    }

    /** Returns the running or recent check of an id. If that is the candidate, the caller must give it an outcome. */
    synchronized Check share(Hash id, Check candidate) {
        Instant now = clock.instant();
        Check existing = checks.get(id);
        if (existing != null && existing.isValid(now)) {
            return existing;
        }
        checks.remove(id);
        checks.put(id, candidate);
        if (checks.size() > MAX_CHECKS) {
            checks.remove(checks.keySet().iterator().next());
        }
        return candidate;
    }

    /**
     * Blocks until each check has an outcome, or the register is overdue.
     *
     * @throws LedgerBusyException if access has ended, and that could not be put on the ledger
     */
    void await(List<Check> pending) {
        for (Check check : pending) {
            try {
                check.response.get(check.deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (!check.outcome.get().isSafe()) {
                    throw new LedgerBusyException("a change is not yet on the ledger");
                }
            } catch (TimeoutException e) {
                outageEnd = clock.instant().plus(OUTAGE_PERIOD);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LedgerBusyException("the application is closing");
            } catch (ExecutionException e) {
                throw new IllegalStateException("a check never completes exceptionally", e);
            }
        }
    }
}
