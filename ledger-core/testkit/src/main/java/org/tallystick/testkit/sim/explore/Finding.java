package org.tallystick.testkit.sim.explore;

import org.tallystick.testkit.sim.scenario.Scenario;

/**
 * A failing scenario.
 *
 * @param seed the scenario's seed
 * @param violation the first violation
 * @param original the scenario
 * @param minimal the smallest scenario found that fails in the same way; the original if shrinking was off
 * @param smallerViolation the violation in that scenario
 * @param attempts the number of shrink attempts
 */
public record Finding(
        long seed, String violation, Scenario original, Scenario minimal, String smallerViolation, int attempts) {
    /** The kind of a violation: {@code SAFETY}, {@code LIVENESS}, or {@code OTHER}. */
    public static String kindOf(String violation) {
        return violation.contains("SAFETY") ? "SAFETY" : violation.contains("LIVENESS") ? "LIVENESS" : "OTHER";
    }
}
