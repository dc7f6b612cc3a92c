package org.tallystick.testkit.sim.conform;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A violation that the conformance test has found, after shrinking.
 *
 * @param kind the property that was violated
 * @param seed the seed that repeats it, as the first seed of a test with the same engine
 * @param description what went wrong, in one line
 * @param faults the faults that remain after shrinking; for a {@link Kind#SCENARIO}, the scenario's text
 * @param diagram a sequence diagram, as an SVG document; empty for a {@link Kind#SCENARIO} and for {@link Kind#INCOMPLETE}
 */
public record ConformanceFailure(
        Kind kind, long seed, String description, List<String> faults, Optional<String> diagram) {

    /** The properties that the test checks. */
    public enum Kind {
        /** Two different blocks of one height are final. */
        FORK,
        /** An honest validator has signed conflicting items, or is accused of it. */
        DOUBLE_VOTE,
        /** An honest node has finalized an unchecked block, or the engine's verifier rejects a certificate or accepts a forgery. */
        INVALID_FINALITY,
        /** The protocol of an honest node has thrown an exception. */
        EXCEPTION,
        /** The honest nodes have finalized no new block after the attack. */
        NO_PROGRESS,
        /** A random scenario on full nodes has failed one of the simulator's checks. */
        SCENARIO,
        /** The time limit ended the test before all its runs. */
        INCOMPLETE;

        /** Returns the name in lower case, with spaces. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Copies the list. */
    public ConformanceFailure {
        faults = List.copyOf(faults);
    }

    /** Returns the kind, seed and description, and then one line for each fault. */
    @Override
    public String toString() {
        return kind.label() + " with seed " + seed + ": " + description
                + faults.stream().map(fault -> "\n  " + fault).collect(Collectors.joining());
    }
}
