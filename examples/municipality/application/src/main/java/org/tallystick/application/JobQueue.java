package org.tallystick.application;

import java.util.function.Consumer;

/** Runs work that a handler starts and that may outlast its request. Thread-safe; never blocks. */
@FunctionalInterface
public interface JobQueue {
    /**
     * Queues a job, which gets the clerk of a background task. A job that throws is logged and not repeated, and one that still waits
     * at shutdown is dropped.
     *
     * @return false if the queue is full or the node is stopping
     */
    boolean offer(Consumer<Clerk> job);
}
