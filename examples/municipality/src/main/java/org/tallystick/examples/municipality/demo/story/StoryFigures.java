package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** What a story has shown. Its page in {@code docs} says what each figure means. For one thread. */
public final class StoryFigures {
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();

    StoryFigures() {}

    /** A figure that may have any value. */
    void note(String name, Object value) {
        fields.put(name, value);
    }

    /** A figure that is a fault unless it is sound. */
    void judge(String name, Object value, boolean isSound) {
        note(name, value);
        if (!isSound) {
            faults.add(name);
        }
    }

    void mustBeZero(String name, long value) {
        judge(name, value, value == 0);
    }

    void mustReach(String name, long value, long least) {
        judge(name, value, value >= least);
    }

    /** The names of the figures that are not as they must be. */
    public List<String> faults() {
        return List.copyOf(faults);
    }

    /** The file that {@code --json} writes. */
    public String toJson() {
        return new JsonMapper().writerWithDefaultPrettyPrinter().writeValueAsString(fields);
    }
}
