package org.tallystick.examples.municipality.demo.story;

/** Measures real time since its creation, independently of the simulated clock. */
final class Stopwatch {
    private final long began = System.nanoTime();

    /** To a tenth. */
    double seconds() {
        return Math.round((System.nanoTime() - began) / 1e8) / 10.0;
    }
}
