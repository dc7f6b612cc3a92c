package org.tallystick.benchmarks.cluster.counters;

/**
 * One source's part of a counter.
 *
 * @param counter what is counted
 * @param source identifies the thread or peer within one process; empty if the node has a single value
 * @param thread the name under which the thread is reported; empty for any other source
 * @param value the count since the source started
 */
public record CounterReading(Counter counter, String source, String thread, long value) {
    /** Returns a reading of the whole node. */
    public static CounterReading of(Counter counter, long value) {
        return new CounterReading(counter, "", "", value);
    }
}
