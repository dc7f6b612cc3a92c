package org.tallystick.p2p;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * An event loop whose thread also runs the node's {@linkplain NodeRuntime#lendThread short tasks}. Such a task may block, for
 * example on a hung disk. A substitute thread then runs the loop until the task returns, so the node keeps its links and can
 * still report its condition.
 *
 * <p>The thread is not <em>in the event loop</em> while it is lent, so it uses Netty as any other thread does. At most one thread
 * is in the loop at a time.
 */
final class LendableEventLoop extends SingleThreadIoEventLoop {
    private static final long TASK_QUANTUM_NANOS = 100_000_000;

    private final ThreadFactory substitutes;
    private final Semaphore substituteDone = new Semaphore(0);
    private final Object lock = new Object();
    private volatile boolean isLent; // written under lock
    private volatile Thread substitute; // written under lock; null unless it runs the loop
    private volatile boolean isReclaimed;
    private Runnable postponed; // the next lent task, if the substitute has dequeued it; confined to the loop

    LendableEventLoop(ThreadFactory thread, ThreadFactory substitutes, IoHandlerFactory handler) {
        super(null, thread, handler);
        this.substitutes = substitutes;
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return isLent ? thread != null && thread.equals(substitute) : super.inEventLoop(thread);
    }

    /** Queues a task for the loop's own thread, which leaves the loop to run it. Only one may be queued at a time. */
    void executeLent(Runnable task) {
        execute(() -> runLent(task));
    }

    private void runLent(Runnable task) {
        if (isLent) {
            postponed = task;
            return;
        }
        Runnable next = task;
        while (next != null) {
            isLent = true;
            try {
                next.run();
            } finally {
                reclaim();
            }
            next = postponed;
            postponed = null;
        }
    }

    private void reclaim() {
        synchronized (lock) {
            if (substitute == null) {
                isLent = false;
                return;
            }
        }
        isReclaimed = true;
        wakeUpSubstitute();
        substituteDone.acquireUninterruptibly();
        synchronized (lock) {
            isReclaimed = false;
            substitute = null;
            isLent = false;
        }
    }

    /** A queued task keeps the substitute from blocking, even if it has not started to wait yet. */
    private void wakeUpSubstitute() {
        execute(() -> {});
    }

    /** Starts a substitute if the loop's thread is lent and has none. Thread-safe. */
    void replaceLentThread() {
        synchronized (lock) {
            if (isLent && substitute == null && !isShutdown()) {
                Thread thread = substitutes.newThread(this::runAsSubstitute);
                thread.start();
                substitute = thread;
            }
        }
    }

    private void runAsSubstitute() {
        try {
            synchronized (lock) { // waits until this thread is recorded as the substitute
                assert inEventLoop();
            }
            while (!isReclaimed) {
                runIo();
                runAllTasks(TASK_QUANTUM_NANOS);
            }
        } finally {
            substituteDone.release();
        }
    }
}
