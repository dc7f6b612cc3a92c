package org.tallystick.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the health findings of a component's background work: those of its {@link BackgroundTask}s, and one for exceptions
 * that escaped any other task. Thread-safe.
 */
@Experimental
public final class TaskWarnings implements Thread.UncaughtExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(TaskWarnings.class);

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

    /**
     * Returns the warnings of a source that may fail, such as an application's code. If it throws or returns null, the result is
     * one warning about that failure, without its message. The stack trace is logged at debug level, since health is read often.
     *
     * @param name completes "The warnings of", such as "the application"
     */
    public static List<String> readFrom(String name, Supplier<List<String>> source) {
        try {
            return List.copyOf(source.get());
        } catch (Throwable e) {
            LOG.debug("the warnings of {} cannot be read", name, ThrottledLogger.withoutMessages(e));
            return List.of("The warnings of " + name + " cannot be read because of "
                    + e.getClass().getName() + ". See the debug log.");
        }
    }

    /** Returns the current warnings. Does not block. */
    public List<String> list() {
        List<String> warnings = new ArrayList<>();
        tasks.forEach(task -> task.warning().ifPresent(warnings::add));
        uncaught.ifPresent(warnings::add);
        return List.copyOf(warnings);
    }
}
