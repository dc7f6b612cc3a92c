package org.tallystick.benchmarks.cold;

import java.util.List;
import java.util.Map;

/**
 * One run of the {@code cluster} command.
 *
 * @param fields its JSON result
 * @param nodeFlags the JVM flags of a node process, without paths; empty if they could not be observed
 */
record ClusterResult(Map<String, Object> fields, List<String> nodeFlags) {
    boolean has(String path) {
        return at(path) != null;
    }

    /** The mean of the list of numbers at a path. */
    double mean(String path) {
        if (at(path) instanceof List<?> numbers) {
            return numbers.stream()
                    .mapToDouble(number -> ((Number) number).doubleValue())
                    .average()
                    .orElseThrow();
        }
        throw new IllegalStateException("the cluster's result has no list " + path);
    }

    /** The number at a path such as {@code finality_ms.p50}. */
    double number(String path) {
        if (at(path) instanceof Number number) {
            return number.doubleValue();
        }
        throw new IllegalStateException("the cluster's result has no number " + path);
    }

    private Object at(String path) {
        Object value = fields;
        for (String name : path.split("\\.", -1)) {
            value = value instanceof Map<?, ?> object ? object.get(name) : null;
        }
        return value;
    }
}
