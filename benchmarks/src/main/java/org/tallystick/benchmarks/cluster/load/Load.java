package org.tallystick.benchmarks.cluster.load;

/** Something that submits requests. */
public interface Load {
    /** Begins; returns at once. */
    void start();

    /** How many requests were wanted by now and have not been submitted, for want of an earlier one's end. */
    default long overdue() {
        return 0;
    }

    /** Submits nothing new once it has returned; what is on its way goes on. */
    void stop() throws InterruptedException;
}
