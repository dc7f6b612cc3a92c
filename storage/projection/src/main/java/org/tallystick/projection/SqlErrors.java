package org.tallystick.projection;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Classifies SQL errors and describes them for the public health status. Driver messages can contain row data and addresses, so
 * they are only logged.
 */
final class SqlErrors {
    /**
     * SQL states for connection, transaction, privilege, syntax, resource, lock, operator and storage errors. Those starting
     * with 9 or HY are H2-specific. An error without a state also counts as database-level.
     */
    private static final Pattern DATABASE_LEVEL_STATES =
            Pattern.compile("(08|0A|25|26|28|3[BDF]|40|42|53|55|57|58|72|F0|9.|HY).*|XX00[12]|");

    /** H2's states for an invalid function argument, a trigger exception and a subquery returning multiple rows. */
    private static final Pattern H2_ROW_LEVEL_STATES = Pattern.compile("900(03|04|08|14|44|53|56)|90105");

    /** Unsupported feature, privilege, name and syntax errors. A trigger that parses a value or guards a row can also raise these. */
    private static final Pattern STATEMENT_LEVEL_STATES = Pattern.compile("(?!42P05)(0A|28|3[DF]|42).*|55000");

    /** Undefined table or column, in PostgreSQL or H2. */
    private static final Pattern MISSING_OBJECT = Pattern.compile("42P01|42703|42S.*");

    private static final int MAX_CAUSES = 20;

    private SqlErrors() {}

    /** Whether one row's values could have caused the error. An application trigger or function can raise any state. */
    static boolean mayBeRowError(SQLException error) {
        String state = stateOf(error);
        return !DATABASE_LEVEL_STATES.matcher(state).matches()
                || H2_ROW_LEVEL_STATES.matcher(state).matches()
                || hasOverflowedStack(error);
    }

    /** H2 reports only a general error when a regular expression overflows the stack on long input. */
    private static boolean hasOverflowedStack(SQLException error) {
        SQLException ofStatement = Objects.requireNonNullElse(error.getNextException(), error); // of a batch
        return ofStatement.getCause() instanceof StackOverflowError;
    }

    /** Whether the error counts as a row error if the same statement succeeds with no rows. */
    static boolean mayBeStatementOrRowError(SQLException error) {
        return STATEMENT_LEVEL_STATES.matcher(stateOf(error)).matches();
    }

    /** Describes an error without revealing values or addresses. */
    static String describe(Throwable error) {
        if (!(error instanceof SQLException sql)) {
            return error.getCause() instanceof SQLException cause
                    ? describe(cause)
                    : error.getClass().getSimpleName() + "; see the log";
        }
        String state = Objects.requireNonNullElse(sql.getSQLState(), "unknown");
        if (state.equals(SqlSession.MISMATCH)) {
            return sql.getMessage();
        }
        boolean isOfFiles = state.matches("HY000|90028|90031") && isCausedByIo(sql); // H2's own states
        return (isOfFiles ? "its files cannot be used, as on a full disk" : meaning(state)) + " (SQL state " + state
                + "); see the log";
    }

    private static boolean isCausedByIo(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(IOException.class::isInstance);
    }

    /** Whether a statement references a missing table or column. */
    static boolean isMissingObject(SQLException error) {
        return MISSING_OBJECT.matcher(stateOf(error)).matches();
    }

    /** Whether PostgreSQL reported a lock timeout or a deadlock. */
    static boolean isLockConflict(SQLException error) {
        return stateOf(error).matches("55P03|40P01");
    }

    private static String stateOf(SQLException error) {
        return Objects.requireNonNullElse(error.getSQLState(), "");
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
                        + " on their rows; on a table of derived rows also the right to add a trigger";
            case "55P03", "HYT00" -> "a transaction of the host holds a lock";
            case "25006" -> "the database is read-only: connect to the primary";
            case "42P05", "26000" ->
                "a pooler mixes up prepared statements, as PgBouncer before 1.24 does by default:"
                        + " add prepareThreshold=0 to the URL";
            default -> "a statement failed";
        };
    }
}
