package org.tallystick.spring;

import java.util.function.BooleanSupplier;

/** Makes commits durable that a database has acknowledged, and shown to other connections, before writing them to disk. */
@FunctionalInterface
interface CommitBarrier {
    /** The result of a {@link #flush} that has nothing left to wait for. */
    BooleanSupplier REACHED = () -> true;

    /**
     * Flushes every commit that was visible before this call. May block, and may be repeated after a failure.
     *
     * @return says whether those commits are durable yet; may query the database
     */
    BooleanSupplier flush();
}
