package org.tallystick.api;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The implementation of {@link Health}. */
record HealthValue(State state, List<Finding> findings) implements Health {
    HealthValue {
        Objects.requireNonNull(state, "state");
        findings = List.copyOf(findings);
    }

    @Override
    public String toString() {
        return state + findings.stream().map(finding -> "; " + finding).collect(Collectors.joining());
    }
}
