package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.internal.runtime.NodeResumingException;
import org.tallystick.model.SafeText;

/**
 * Background task whose rounds never overlap and start on its own thread. A round runs when the task is woken, and after a
 * failure. Wake-ups during a round or the following interval are coalesced. Thread-safe.
 */
final class RecurringTask {

    static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** A call expires whenever the ledger pauses or its time jumps, so this many consecutive lost calls are not reported. */
    static final int TOLERATED_LOST_CALLS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(RecurringTask.class);

    private final String verb;
    private final Duration minInterval;
    private final CustodianRuntime runtime;
    private final Executor thread;
    private final IoFutures.AsyncOperation<Void> round;
    private volatile Optional<String> problem = Optional.empty();
    private boolean busy; // in a round or the delay after it; guarded by this, as are the fields below
    private boolean requested;
    private int lostCalls; // consecutive rounds that ended with a lost call

    /**
     * Creates a task that is idle until woken.
     *
     * @param verb what the task does with attachments; used in its thread name and error message
     * @param minInterval the minimum interval between rounds
     */
    RecurringTask(String verb, Duration minInterval, CustodianRuntime runtime, IoFutures.AsyncOperation<Void> round) {
        this.verb = verb;
        this.minInterval = minInterval;
        this.runtime = runtime;
        this.thread = runtime.newThread(verb);
        this.round = round;
    }

    /** Requests a round. Never blocks. */
    synchronized void wake() {
        requested = busy;
        if (!busy) {
            busy = true;
            thread.execute(() -> IoFutures.start(round).whenComplete((nothing, failure) -> onRoundEnded(failure)));
        }
    }

    private void onRoundEnded(Throwable failure) {
        int lostInARow = countLostCalls(failure);
        boolean isTolerated = lostInARow > 0 && lostInARow <= TOLERATED_LOST_CALLS;
        if (isTolerated || (failure != null && NodeResumingException.isCauseOf(IoFutures.causeOf(failure)))) {
            wake();
            runtime.schedule(RETRY_DELAY, this::onIntervalElapsed);
            return;
        }
        runtime.schedule(failure == null ? minInterval : RETRY_DELAY, this::onIntervalElapsed);
        if (failure == null) {
            problem = Optional.empty();
            return;
        }
        Throwable cause = IoFutures.causeOf(failure);
        boolean isNew = problem.isEmpty() && !(cause instanceof LedgerClosedException);
        problem = Optional.of(describe(cause));
        if (isNew) {
            LOG.warn("the attachment task {} failed; retrying every second", verb, SafeText.thrown(cause));
        }
    }

    private synchronized int countLostCalls(Throwable failure) {
        boolean isLost =
                failure != null && IoFutures.causeOf(failure) instanceof SubmitException call && isLost(call.result());
        lostCalls = isLost ? lostCalls + 1 : 0;
        return lostCalls;
    }

    /** Whether a call expired or has an unknown outcome, as opposed to being rejected as invalid. */
    private static boolean isLost(SubmitResult result) {
        return !(result instanceof SubmitResult.Rejected rejected)
                || rejected.rejection().reason() == Rejection.Reason.EXPIRED;
    }

    private synchronized void onIntervalElapsed() {
        busy = false;
        if (requested || problem.isPresent()) {
            wake();
        }
    }

    /** Returns an operator-facing description of the last round's failure; empty if it did not fail. */
    Optional<String> problem() {
        return problem;
    }

    private String describe(Throwable cause) {
        if (cause instanceof StoreLossException loss) {
            return "This node serves no attachments and confirms no erasures: " + loss.advice() + ".";
        } else if (cause instanceof KeyRing.VolumeChangedException
                || cause instanceof DerivedDataLocations.UnreachableLocationException) {
            return cause.getMessage();
        }
        return "This node cannot " + verb + " attachments; see the log.";
    }
}
