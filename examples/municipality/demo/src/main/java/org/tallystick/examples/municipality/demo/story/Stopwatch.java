package org.tallystick.examples.municipality.demo.story;

/** Measures real time since its creation, independently of the simulated clock. */
final class Stopwatch {
    private final long startNanos = System.nanoTime();

    /** Elapsed seconds, to one decimal place. */
    double seconds() {
        return Math.round((System.nanoTime() - startNanos) / 1e8) / 10.0;
    }
}
