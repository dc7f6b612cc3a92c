package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.internal.common.runtime.NodeResumingException;
import org.tallystick.model.SafeText;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;

/** One of a custodian's background tasks. A round runs when the task is woken, and after a failure. Thread-safe. */
final class RecurringTask {
    static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** A call expires whenever the ledger pauses or its time jumps, so this many consecutive lost calls are not reported. */
    static final int TOLERATED_LOST_CALLS = 2;

    private final BackgroundTask task;

    /**
     * Creates a task that is idle until woken.
     *
     * @param verb what the task does with attachments; used in its thread name and error message
     * @param minInterval the minimum interval between rounds
     */
    RecurringTask(String verb, Duration minInterval, CustodianRuntime runtime, IoFutures.AsyncOperation<Void> round) {
        RetryPolicy policy = new RetryPolicy(
                Backoff.fixed(RETRY_DELAY),
                cause -> describe(verb, cause),
                RecurringTask::toleranceOf,
                SafeText::thrown);
        this.task = BackgroundTask.builder(policy, runtime::schedule, runtime.newThread(verb))
                .minInterval(minInterval)
                .buildAsync(() -> round.begin().thenApply(done -> BackgroundTask.UNTIL_WOKEN));
    }

    /** Requests a round. Never blocks. */
    void wake() {
        task.wake();
    }

    /** Returns an operator-facing description of the last round's failure; empty if it did not fail. */
    Optional<String> problem() {
        return task.warning();
    }

    private static int toleranceOf(Throwable cause) {
        if (cause instanceof LedgerClosedException || NodeResumingException.isCauseOf(cause)) {
            return Integer.MAX_VALUE;
        }
        return cause instanceof SubmitException call && isLost(call.result()) ? TOLERATED_LOST_CALLS : 0;
    }

    /** Whether a call expired or has an unknown outcome, as opposed to being rejected as invalid. */
    private static boolean isLost(SubmitResult result) {
        return !(result instanceof SubmitResult.Rejected rejected)
                || rejected.rejection().reason() == Rejection.Reason.EXPIRED;
    }

    private static String describe(String verb, Throwable cause) {
        if (cause instanceof StoreLossException loss) {
            return "This node serves no attachments and confirms no erasures: " + loss.advice() + ".";
        } else if (cause instanceof KeyRing.VolumeChangedException
                || cause instanceof AttachmentMirror.UnavailableException
                || cause instanceof DerivedDataLocations.UnreachableLocationException) {
            return cause.getMessage();
        }
        return "This node cannot " + verb + " attachments; see the log.";
    }
}
