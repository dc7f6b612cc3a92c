package org.tallystick.internal.node.lifecycle;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * The thread that executes and commits blocks, so that state never changes during an execution. The one exception is
 * pipelining: while blocks are written on another thread, their descendants may be executed here, because they read through the
 * changes being written. All other tasks wait, but no longer than for a write on this thread. An exception in a task fails the
 * node.
 */
public final class LedgerThread {
    private final Executor thread;
    private final Executor writer;
    private final NodeLifecycle lifecycle;
    private final Queue<Runnable> waiting = new ArrayDeque<>(); // on the thread
    private boolean writing; // on the thread

    /**
     * @param thread a serial executor
     * @param writer a second serial executor
     */
    public LedgerThread(Executor thread, Executor writer, NodeLifecycle lifecycle) {
        this.thread = thread;
        this.writer = writer;
        this.lifecycle = lifecycle;
    }

    /** Runs a task when no write is in progress. */
    public void execute(Runnable task) {
        thread.execute(() -> {
            if (writing) {
                waiting.add(task);
            } else {
                guarded(task);
            }
        });
    }

    /** Runs a task that tolerates a concurrent write of its block's ancestors. */
    public void executePipelined(Runnable task) {
        thread.execute(() -> guarded(task));
    }

    /** Returns whether a write is in progress. Call only on the ledger thread. */
    public boolean isWriting() {
        return writing;
    }

    /**
     * Starts a write on the writer thread. Call only on the ledger thread, when no write is in progress.
     *
     * @param then runs on the ledger thread afterwards, before any queued task; not run if the write fails
     */
    public void write(Runnable work, Runnable then) {
        if (writing) {
            throw new IllegalStateException("a write is in progress already");
        }
        writing = true;
        writer.execute(() -> {
            if (guarded(work)) {
                thread.execute(() -> written(then));
            }
        });
    }

    private void written(Runnable then) {
        writing = false;
        guarded(then);
        while (!writing && !waiting.isEmpty()) {
            guarded(waiting.remove());
        }
    }

    private boolean guarded(Runnable task) {
        if (!lifecycle.isAlive()) {
            return false;
        }
        try {
            task.run();
            return true;
        } catch (RuntimeException e) {
            lifecycle.fail(e);
            return false;
        }
    }
}
