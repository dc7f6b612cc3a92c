package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The path of a route with its parameters in braces, such as {@code /v1/blocks/{block}}. A last parameter whose name ends in three
 * dots takes the rest of the path. Immutable.
 */
public final class PathTemplate {
    private static final String REST = "...}";

    private final List<String> segments;
    private final boolean takesRest;

    public PathTemplate(String text) {
        this.segments = segmentsOf(text);
        this.takesRest =
                !segments.isEmpty() && segments.get(segments.size() - 1).endsWith(REST);
    }

    /** Trailing slashes are ignored. */
    static List<String> segmentsOf(String path) {
        return List.of(path.split("/"));
    }

    /** Whether a path, given as its segments, matches this template. */
    boolean matches(List<String> path) {
        if (path.size() < segments.size() || (path.size() > segments.size() && !takesRest)) {
            return false;
        }
        for (int i = 0; i < segments.size(); i++) {
            if (!isParameter(segments.get(i)) && !segments.get(i).equals(path.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Whether this template matches a prefix, or any path below it. */
    boolean matchesPathUnder(String prefix) {
        List<String> path = new ArrayList<>(segmentsOf(prefix));
        if (path.size() < segments.size()) {
            path.addAll(segments.subList(path.size(), segments.size()));
        }
        return matches(path);
    }

    /** The values of the parameters in a path that {@linkplain #matches matches}. */
    Map<String, String> parametersIn(List<String> path) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < segments.size(); i++) {
            if (isParameter(segments.get(i))) {
                int end = segments.get(i).endsWith(REST) ? path.size() : i + 1;
                values.put(nameOf(segments.get(i)), String.join("/", path.subList(i, end)));
            }
        }
        return values;
    }

    /** The names of the parameters, in their order. */
    public List<String> parameterNames() {
        return segments.stream()
                .filter(PathTemplate::isParameter)
                .map(PathTemplate::nameOf)
                .toList();
    }

    /** This template with a fixed value in place of one parameter. */
    public PathTemplate with(String parameter, String value) {
        return new PathTemplate(toString().replace("{" + parameter + "}", value));
    }

    private static boolean isParameter(String segment) {
        return segment.startsWith("{");
    }

    private static String nameOf(String parameter) {
        return parameter.substring(1, parameter.length() - (parameter.endsWith(REST) ? REST.length() : 1));
    }

    @Override
    public String toString() {
        return String.join("/", segments);
    }
}
