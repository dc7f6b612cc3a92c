package org.tallystick.application.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work that a thread of its own repeats until it is interrupted. A fault is reported, and the work is tried again. */
final class Chore implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Chore.class);
    private static final int MAX_DOUBLINGS = 16;
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(30);

    private final String name;
    private final Duration pause;
    private final BooleanSupplier work;
    private final Semaphore wakes = new Semaphore(0);
    private volatile Optional<String> problem = Optional.empty();
    private int failures; // in a row; only for the chore's thread

    /**
     * @param name completes the sentence "The application cannot"
     * @param work says whether to go on without a pause
     */
    Chore(String name, Duration pause, BooleanSupplier work) {
        this.name = name;
        this.pause = pause;
        this.work = work;
    }

    /** Ends the present or the next pause. */
    void wake() {
        wakes.release();
    }

    /** For the node's health, while the last attempt has failed. */
    Optional<String> warning() {
        return problem.map(text -> "The application cannot " + name + ": " + text + ". It tries again.");
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (wakes.tryAcquire(nextPause().toMillis(), TimeUnit.MILLISECONDS)) {
                    wakes.drainPermits();
                }
                if (attempt()) {
                    wake();
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** A failing attempt may cost a transaction, so each failure doubles a short pause. */
    Duration nextPause() {
        Duration doubled = pause.multipliedBy(1L << failures);
        Duration longest = pause.compareTo(LONGEST_RETRY) > 0 ? pause : LONGEST_RETRY;
        return doubled.compareTo(longest) < 0 ? doubled : longest;
    }

    /** Does the work once, and says whether to go on without a pause. */
    boolean attempt() {
        try {
            boolean hasMore = workOrRepeat();
            failures = 0;
            problem = Optional.empty();
            return hasMore;
        } catch (RuntimeException e) {
            Optional<String> next = Optional.of(HandlerFaults.describe(e));
            if (!next.equals(problem) && !Thread.currentThread().isInterrupted()) {
                LOG.warn("the application cannot {}: {}", name, next.get(), HandlerFaults.withoutMessages(e));
            }
            problem = next;
            failures = Math.min(failures + 1, MAX_DOUBLINGS);
            return false;
        }
    }

    /** A request may revise a dossier that the work has just read. That is no fault, and must not cost the rest a long pause. */
    private boolean workOrRepeat() {
        try {
            return work.getAsBoolean();
        } catch (RuntimeException e) {
            if (!LostRace.explains(e)) {
                throw e;
            }
            return work.getAsBoolean();
        }
    }
}
