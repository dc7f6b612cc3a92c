package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.tallystick.support.Threads;
import org.tallystick.support.ThrottledLogger;

/**
 * Tells its listeners once a second whether the JVM's heap is full, as {@link JvmHeap} defines it.
 *
 * <p>A scheduler needs memory, so the monitor has a thread of its own, which runs while there is a listener. It reports a state,
 * not events: a listener that runs out of memory continues with the next sample. Thread-safe.
 */
public final class HeapMonitor {
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);
    private static final ThrottledLogger LOG = SystemRuntime.newLogger(HeapMonitor.class);

    /** Receives the samples, on the monitor's thread. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Handles a sample. May throw an {@link OutOfMemoryError}. Blocking delays the samples of all listeners.
         *
         * @param nowNanos a monotonic clock
         */
        void onSample(boolean isFull, long nowNanos);
    }

    private volatile Listener[] listeners = {}; // written under this; an iterator would need memory
    private Thread thread; // guarded by this; null without listeners

    /** Adds a listener, and returns the idempotent action that removes it. */
    public synchronized Runnable add(Listener listener) {
        if (thread == null) {
            JvmHeap heap = new JvmHeap();
            Thread started = new Thread(null, () -> run(heap), "tallystick-heap", 0, /* inheritThreadLocals= */ false);
            started.setDaemon(true);
            started.setContextClassLoader(HeapMonitor.class.getClassLoader());
            started.start();
            thread = started;
        }
        listeners = Stream.concat(Arrays.stream(listeners), Stream.of(listener)).toArray(Listener[]::new);
        return () -> remove(listener);
    }

    /** The listener may still receive one sample. After the last listener, waits for the thread to end. */
    private void remove(Listener listener) {
        Thread ending;
        synchronized (this) {
            listeners = Arrays.stream(listeners)
                    .filter(other -> !other.equals(listener))
                    .toArray(Listener[]::new);
            if (listeners.length > 0 || thread == null) {
                return;
            }
            ending = thread;
            thread = null;
        }
        if (!ending.equals(Thread.currentThread())) {
            ending.interrupt();
            Threads.joinAll(List.of(ending), SystemRuntime.INTERRUPT_TIMEOUT);
        }
    }

    private synchronized boolean isCurrentThread() {
        return Thread.currentThread().equals(thread);
    }

    private void run(JvmHeap heap) {
        boolean isFull = false;
        while (isCurrentThread()) {
            try {
                if (isFull) {
                    LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
                    isFull = heap.isStillFull();
                } else {
                    isFull = heap.awaitFull(SAMPLE_INTERVAL);
                }
            } catch (InterruptedException e) {
                continue; // the last listener has been removed
            } catch (OutOfMemoryError e) {
                isFull = true;
            }
            for (Listener listener : listeners) {
                try {
                    deliver(listener, isFull);
                } catch (OutOfMemoryError expected) {
                    // The listener continues with the next sample.
                }
            }
        }
    }

    private static void deliver(Listener listener, boolean isFull) {
        try {
            listener.onSample(isFull, SystemRuntime.now());
        } catch (RuntimeException | LinkageError | InternalError e) { // the JDK wraps some OutOfMemoryErrors in these
            LOG.error("a full heap could not be handled", e);
        }
    }
}
