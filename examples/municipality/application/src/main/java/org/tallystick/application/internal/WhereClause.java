package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** Builder for an SQL {@code where} clause and its parameters. Not thread-safe. */
final class WhereClause {
    private final StringJoiner sql = new StringJoiner(" and ", " where ", " ");
    private final List<Object> arguments = new ArrayList<>();

    /** Adds a condition, binding the value to each of its placeholders. */
    WhereClause and(String condition, Object value) {
        sql.add("(" + condition + ")");
        condition.chars().filter(letter -> letter == '?').forEach(unused -> arguments.add(value));
        return this;
    }

    /** Adds the condition if the value is present. */
    WhereClause ifGiven(String condition, Optional<?> value) {
        value.ifPresent(given -> and(condition, given));
        return this;
    }

    /** Adds a {@code not in} condition. */
    WhereClause noneOf(String column, Set<String> values) {
        return ifAny(column + " not in (%s)", values);
    }

    /** Adds a condition in which {@code %s} stands for the list of values, unless there are none. */
    WhereClause ifAny(String condition, Set<String> values) {
        if (!values.isEmpty()) {
            sql.add(condition.replace("%s", String.join(", ", Collections.nCopies(values.size(), "?"))));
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
