package org.tallystick.internal.attachment;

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
 * Runs rounds of one duty, never two at once, each beginning on the duty's own thread. A round runs when the task is woken, and
 * after one that failed. Wake-ups during a round and its pause count as one. Thread-safe.
 */
final class RecurringTask {

    static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    /** One call expires whenever the ledger pauses or its time jumps. Only more in a row than these are this node's problem. */
    static final int TOLERATED_LOST_CALLS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(RecurringTask.class);

    private final String verb;
    private final Duration pause;
    private final HolderRuntime runtime;
    private final Executor thread;
    private final Steps.FirstStep<Void> round;
    private volatile Optional<String> problem = Optional.empty();
    private boolean busy; // in a round or its pause; guarded by this, as what follows
    private boolean wanted;
    private int lostCalls; // rounds in a row that have ended so

    /**
     * Makes a task that rests until it is woken.
     *
     * @param verb what the duty does with attachments; names its thread and its problem
     * @param pause the least time between two rounds
     */
    RecurringTask(String verb, Duration pause, HolderRuntime runtime, Steps.FirstStep<Void> round) {
        this.verb = verb;
        this.pause = pause;
        this.runtime = runtime;
        this.thread = runtime.newThread(verb);
        this.round = round;
    }

    /** Asks for a round. Never blocks. */
    synchronized void wake() {
        wanted = busy;
        if (!busy) {
            busy = true;
            thread.execute(() -> Steps.start(round).whenComplete((nothing, failure) -> ended(failure)));
        }
    }

    private void ended(Throwable failure) {
        int lostInARow = countLostCalls(failure);
        boolean isTolerated = lostInARow > 0 && lostInARow <= TOLERATED_LOST_CALLS;
        if (isTolerated || (failure != null && NodeResumingException.isBehind(Steps.causeOf(failure)))) {
            wake();
            runtime.schedule(PAUSE_AFTER_FAILURE, this::rested);
            return;
        }
        runtime.schedule(failure == null ? pause : PAUSE_AFTER_FAILURE, this::rested);
        if (failure == null) {
            problem = Optional.empty();
            return;
        }
        Throwable cause = Steps.causeOf(failure);
        boolean isNew = problem.isEmpty() && !(cause instanceof LedgerClosedException);
        problem = Optional.of(describe(cause));
        if (isNew) {
            LOG.warn(
                    "the task {} of the attachments failed, and is tried again each second",
                    verb,
                    SafeText.thrown(cause));
        }
    }

    private synchronized int countLostCalls(Throwable failure) {
        boolean isLost =
                failure != null && Steps.causeOf(failure) instanceof SubmitException call && isLost(call.result());
        lostCalls = isLost ? lostCalls + 1 : 0;
        return lostCalls;
    }

    /** Whether a call has come too late or is not known to be final, rather than being refused for what it is. */
    private static boolean isLost(SubmitResult result) {
        return !(result instanceof SubmitResult.Rejected rejected)
                || rejected.rejection().reason() == Rejection.Reason.EXPIRED;
    }

    private synchronized void rested() {
        busy = false;
        if (wanted || problem.isPresent()) {
            wake();
        }
    }

    /** Why the last round failed, in sentences for the operator; empty if it did not. */
    Optional<String> problem() {
        return problem;
    }

    private String describe(Throwable cause) {
        if (cause instanceof StoreLoss loss) {
            return "This node serves no attachments and gives no word for erasures: " + loss.advice() + ".";
        } else if (cause instanceof KeyRing.Vanished || cause instanceof DerivedPlaces.OutOfReach) {
            return cause.getMessage();
        }
        return "This node cannot " + verb + " attachments; see the log.";
    }
}
