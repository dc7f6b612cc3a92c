package org.tallystick.benchmarks.load.driver;

import java.util.concurrent.CompletableFuture;

/** A system under load that can read a single value. */
interface ReadableTarget extends LoadTarget {
    /** Starts a read of an acknowledged write. The future tells whether the value is present and is the one that was written. */
    CompletableFuture<Boolean> matches(long number);
}
