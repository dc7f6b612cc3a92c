package org.tallystick.projection;

import java.sql.SQLException;
import java.util.Objects;

/** Describes failures for health, which is public. A driver's message can quote rows and addresses; it stands in the log. */
final class SqlFaults {
    private SqlFaults() {}

    static String describe(Throwable fault) {
        if (!(fault instanceof SQLException sql)) {
            return fault.getCause() instanceof SQLException cause
                    ? describe(cause)
                    : fault.getClass().getSimpleName() + "; see the log";
        }
        String state = Objects.requireNonNullElse(sql.getSQLState(), "unknown");
        if (state.equals(SqlSession.MISMATCH)) {
            return sql.getMessage();
        }
        return meaning(state) + " (SQL state " + state + "); see the log";
    }

    /** Whether a table or column that a statement names is missing. */
    static boolean isMissingObject(SQLException fault) {
        return Objects.requireNonNullElse(fault.getSQLState(), "").matches("42P01|42703|42S.*");
    }

    private static String meaning(String state) {
        if (state.matches("08.*|57P.*")) {
            return "no connection";
        } else if (state.startsWith("53")) {
            return "disk, memory or connections used up";
        } else if (state.startsWith("28")) {
            return "access denied";
        }
        return switch (state) {
            case "42501", "3F000" ->
                "access denied: the user needs a schema on its search path in which it may create tables, and all rights"
                        + " on their rows";
            case "25006" -> "the database is read-only: connect to the primary";
            case "42P05", "26000" -> "a pooler mixes up prepared statements: add prepareThreshold=0 to the URL";
            default -> "a statement failed";
        };
    }
}
