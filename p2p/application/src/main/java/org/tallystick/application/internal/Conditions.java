package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** The {@code where} clause of a query, with its arguments. For one thread. */
final class Conditions {
    private final StringJoiner sql = new StringJoiner(" and ", " where ", " ");
    private final List<Object> arguments = new ArrayList<>();

    /** Adds a condition; each of its question marks stands for the one value. */
    Conditions and(String condition, Object value) {
        sql.add("(" + condition + ")");
        condition.chars().filter(letter -> letter == '?').forEach(unused -> arguments.add(value));
        return this;
    }

    /** The same if there is a value. */
    Conditions ifGiven(String condition, Optional<?> value) {
        value.ifPresent(given -> and(condition, given));
        return this;
    }

    /** Adds that a column has none of some values. */
    Conditions noneOf(String column, Set<String> values) {
        if (!values.isEmpty()) {
            sql.add(column + " not in (" + String.join(", ", Collections.nCopies(values.size(), "?")) + ")");
            arguments.addAll(values);
        }
        return this;
    }

    String sql() {
        return sql.toString();
    }

    Object[] arguments() {
        return arguments.toArray();
    }
}
