package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The results of a scenario, which its page in {@code docs} explains. Not thread-safe. */
public final class ScenarioResults {
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();

    ScenarioResults() {}

    /** Records an informational value. */
    void note(String name, Object value) {
        fields.put(name, value);
    }

    /** Records a value and whether it passes its check. */
    void check(String name, Object value, boolean passed) {
        note(name, value);
        if (!passed) {
            failures.add(name);
        }
    }

    void mustBeZero(String name, long value) {
        check(name, value, value == 0);
    }

    void mustReach(String name, long value, long minimum) {
        check(name, value, value >= minimum);
    }

    /** Returns the names of the results that failed their checks. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** The file that {@code --json} writes. */
    public String toJson() {
        return new JsonMapper().writerWithDefaultPrettyPrinter().writeValueAsString(fields);
    }
}
