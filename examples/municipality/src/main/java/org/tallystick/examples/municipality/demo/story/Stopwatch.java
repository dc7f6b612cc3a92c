package org.tallystick.examples.municipality.demo.story;

/** Measures real time from its making on, whatever the town's clock does. */
final class Stopwatch {
    private final long began = System.nanoTime();

    /** To a tenth. */
    double seconds() {
        return Math.round((System.nanoTime() - began) / 1e8) / 10.0;
    }
}
