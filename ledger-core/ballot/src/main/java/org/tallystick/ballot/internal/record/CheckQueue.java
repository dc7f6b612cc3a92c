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
 * Runs checks on an executor, and concludes them on the caller's thread in the order in which they were added. So the first
 * fault of a record is the one that is reported, whatever the number of threads, and few checks wait in memory.
 */
final class CheckQueue {
    private final Executor executor;
    private final int maxWaiting;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** The part of a check that needs no other's outcome. */
    interface Check {
        Conclusion run() throws RecordRejected;
    }

    /** The part of a check that follows all earlier ones. */
    interface Conclusion {
        void draw() throws RecordRejected, IOException;
    }

    private record Waiting(String place, Future<Conclusion> conclusion) {}

    CheckQueue(Executor executor, int maxWaiting) {
        this.executor = executor;
        this.maxWaiting = maxWaiting;
    }

    /** Adds a check, whose fault is reported with the place, and concludes the oldest if too many wait. */
    void add(String place, Check check) throws RecordRejected, IOException {
        FutureTask<Conclusion> task = new FutureTask<>(check::run);
        waiting.add(new Waiting(place, task));
        executor.execute(task);
        concludeUntil(maxWaiting);
    }

    /** Concludes all checks. */
    void drain() throws RecordRejected, IOException {
        concludeUntil(0);
    }

    private void concludeUntil(int left) throws RecordRejected, IOException {
        while (waiting.size() > left) {
            Waiting oldest = waiting.remove();
            try {
                await(oldest.conclusion()).draw();
            } catch (RecordRejected e) {
                waiting.clear();
                throw new RecordRejected(e.fault(), oldest.place() + ": " + e.getMessage());
            }
        }
    }

    private static Conclusion await(Future<Conclusion> future) throws RecordRejected, InterruptedIOException {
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
