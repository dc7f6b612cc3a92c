package org.tallystick.ballot.internal.record;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * A bounded pipeline that runs checks on an executor, and completes them on the caller's thread in submission order. The first
 * error in a record is thus the one reported, regardless of the thread count.
 */
final class CheckQueue {
    private final Executor executor;
    private final int maxPending;
    private final Deque<PendingCheck> waiting = new ArrayDeque<>();

    /** The parallel stage of a check. */
    interface Check {
        Completion run() throws RecordRejected;
    }

    /** The sequential stage of a check, which runs after all earlier checks. */
    interface Completion {
        void complete() throws RecordRejected, IOException;
    }

    private record PendingCheck(String location, Future<Completion> completion) {}

    CheckQueue(Executor executor, int maxPending) {
        this.executor = executor;
        this.maxPending = maxPending;
    }

    /** Adds a check whose error is reported with the given location. Completes the oldest check if the queue is full. */
    void add(String location, Check check) throws RecordRejected, IOException {
        FutureTask<Completion> task = new FutureTask<>(check::run);
        waiting.add(new PendingCheck(location, task));
        executor.execute(task);
        completeUntil(maxPending);
    }

    /** Completes all checks. */
    void drain() throws RecordRejected, IOException {
        completeUntil(0);
    }

    private void completeUntil(int left) throws RecordRejected, IOException {
        while (waiting.size() > left) {
            PendingCheck oldest = waiting.remove();
            try {
                await(oldest.completion()).complete();
            } catch (RecordRejected e) {
                waiting.clear();
                throw new RecordRejected(e.fault(), oldest.location() + ": " + e.getMessage());
            }
        }
    }

    private static Completion await(Future<Completion> future) throws RecordRejected, InterruptedIOException {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the check of the record was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RecordRejected rejected) {
                throw rejected;
            }
            throw new IllegalStateException("a check of the record has failed to run", e.getCause());
        }
    }
}
