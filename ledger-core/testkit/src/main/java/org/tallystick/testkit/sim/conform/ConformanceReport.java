package org.tallystick.testkit.sim.conform;

import java.time.Duration;
import java.util.List;

/**
 * The result of a conformance test.
 *
 * @param attacks the number of attacks that ran, up to and including the first that failed
 * @param scenarios the number of random scenarios that ran on full nodes
 * @param processorTime the CPU time of the attacks and scenarios, without shrinking
 * @param failures empty if all runs took place, and nothing was found. The test stops at the first failure
 */
public record ConformanceReport(
        long attacks, long scenarios, Duration processorTime, List<ConformanceFailure> failures) {

    /** Copies the list. */
    public ConformanceReport {
        failures = List.copyOf(failures);
    }
}
