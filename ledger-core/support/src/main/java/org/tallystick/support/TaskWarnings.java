package org.tallystick.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Collects the health warnings of a component's background work: those of its {@link BackgroundTask}s, and one for exceptions
 * that escaped any other task. Thread-safe.
 */
public final class TaskWarnings implements Thread.UncaughtExceptionHandler {
    private final List<BackgroundTask> tasks = new CopyOnWriteArrayList<>();
    private volatile Optional<String> uncaught = Optional.empty();

    /** Creates a collector without tasks; see {@link BackgroundTask.Builder#reportTo}. */
    public TaskWarnings() {}

    void add(BackgroundTask task) {
        tasks.add(task);
    }

    void remove(BackgroundTask task) {
        tasks.remove(task);
    }

    /**
     * Records that a task which nothing retries has failed. The warning names the latest such failure, and is never cleared,
     * because the task may have been one link of a loop. The caller logs the failure.
     */
    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        uncaught = Optional.of("A task on the thread " + thread.getName() + " ended with "
                + failure.getClass().getName() + " and is not retried. See the log, and restart the node.");
    }

    /** Returns the current warnings. Does not block. */
    public List<String> list() {
        List<String> warnings = new ArrayList<>();
        tasks.forEach(task -> task.warning().ifPresent(warnings::add));
        uncaught.ifPresent(warnings::add);
        return List.copyOf(warnings);
    }
}
