package org.tallystick.benchmarks.cluster.load;

/** A load generator. */
public interface Load {
    /** Starts the load without blocking. */
    void start();

    /** Returns the number of due requests that are still waiting for an earlier one to complete. */
    default long overdue() {
        return 0;
    }

    /** Stops submitting requests. In-flight requests continue. */
    void stop() throws InterruptedException;
}
