package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.support.LogScope;
import org.tallystick.support.Threads;
import org.tallystick.support.ThrottledLogger;

/**
 * Loads libraries on short-lived threads, while the caller does other work. Not thread-safe.
 *
 * <p>A task only anticipates what the library's first use does anyway. Its failure is ignored, since that use repeats the work and
 * reports it. A task must not initialise classes whose initialisers depend on each other, such as those of contracts: a second
 * thread that enters such a cycle elsewhere would deadlock.
 */
public final class Preloader implements AutoCloseable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(Preloader.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<Thread> threads = new ArrayList<>();

    /** Runs a task on a new thread. */
    public void start(String library, Runnable task) {
        Thread thread = new Thread(LogScope.propagate(task), "tallystick-load-" + library);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, cause) -> LOG.debug("cannot preload {}", library, cause));
        thread.start();
        threads.add(thread);
    }

    /** Waits uninterruptibly for the tasks. */
    @Override
    public void close() {
        Threads.joinAll(threads, TIMEOUT);
    }
}
