package org.tallystick.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.h2.api.Trigger;
import org.tallystick.model.Hash;
import org.tallystick.projection.DerivedRows.Reference;

/**
 * The erasure guard for H2. H2 triggers take no arguments, so the trigger name encodes them as {@code guard|TABLE|COLUMN|ID}:
 * the table of erased commitments, the guarded column and a random id.
 */
final class H2ErasureGuard implements ErasureGuard {
    private static final String SEPARATOR = "|";
    private static final int PART_WITH_TABLE = 1;
    private static final int PART_WITH_COLUMN = 2;
    private static final String CHECK_VIOLATION = "23513";
    private static final String UNIQUE_VIOLATION = "23505";

    private final SqlSession sql;

    H2ErasureGuard(SqlSession sql) {
        this.sql = sql;
    }

    @Override
    public String install(Reference reference) throws SQLException {
        requireAdministrator();
        String erased = "\"" + sql.connection().getSchema() + "\"." + sql.prefixed(TABLE);
        String stem = String.join(SEPARATOR, "guard", erased, reference.column().toLowerCase(Locale.ROOT), "");
        Optional<String> existing = triggersOn(reference).stream()
                .filter(name -> name.startsWith(stem))
                .findFirst();
        String name = existing.orElseGet(() -> stem + ErasureGuard.newId());
        if (existing.isEmpty()) {
            createTrigger(name, reference);
        }
        return sql.connection().getCatalog() + ", id " + name.substring(stem.length());
    }

    private List<String> triggersOn(Reference reference) throws SQLException {
        return SqlSession.lookUp(
                sql.connection(),
                qualifiedName(reference),
                "select EVENT_OBJECT_SCHEMA || '.' || EVENT_OBJECT_TABLE, TRIGGER_NAME"
                        + " from INFORMATION_SCHEMA.TRIGGERS order by 2");
    }

    /** H2 requires a trigger to be in the same schema as its table. */
    private void createTrigger(String name, Reference reference) throws SQLException {
        String schemaWithDot = reference.table().substring(0, reference.table().lastIndexOf('.') + 1);
        String quotedName = "\"" + name.replace("\"", "\"\"") + "\"";
        sql.execute("create trigger " + schemaWithDot + quotedName + " after insert, update on " + reference.table()
                + " for each row call '" + H2ErasureTrigger.class.getName() + "'");
    }

    /** H2 shows non-administrators only their own locks, so {@link #openWriters} would find nothing. */
    private void requireAdministrator() throws SQLException {
        String user =
                sql.queryFirst("select current_user", row -> row.getString(1)).orElseThrow();
        if (!sql.findsName(user, "select USER_NAME from INFORMATION_SCHEMA.USERS where IS_ADMIN")) {
            throw new SQLException(
                    "connect to H2 as an administrator, since no other user sees the host's open transactions",
                    SqlSession.MISMATCH);
        }
    }

    @Override
    public List<String> openWriters(Reference reference) throws SQLException {
        return SqlSession.lookUp(
                sql.connection(),
                qualifiedName(reference),
                "select TABLE_SCHEMA || '.' || TABLE_NAME, SESSION_ID from INFORMATION_SCHEMA.LOCKS"
                        + " where SESSION_ID <> SESSION_ID()");
    }

    /** Returns the table's name with its schema, and without a catalog. */
    private String qualifiedName(Reference reference) throws SQLException {
        String[] parts = reference.table().split("\\.", -1);
        String schema =
                parts.length > 1 ? parts[parts.length - 2] : sql.connection().getSchema();
        return schema + "." + parts[parts.length - 1];
    }

    /** Public only so that H2 can instantiate it. The class name is stored in databases and must not change. */
    public static final class H2ErasureTrigger implements Trigger {
        /**
         * The application dropped or renamed the column. The trigger then rejects nothing, and the next erasure reports the
         * problem.
         */
        private static final int NO_COLUMN = -1;

        private String erased;
        private int column = NO_COLUMN;

        @Override
        public void init(Connection connection, String schema, String trigger, String table, boolean before, int type)
                throws SQLException {
            String[] parts = trigger.split("\\" + SEPARATOR, -1); // H2 extends the first part during ALTER TABLE
            erased = parts[PART_WITH_TABLE];
            List<String> positions = SqlSession.lookUp(
                    connection,
                    parts[PART_WITH_COLUMN],
                    "select COLUMN_NAME, ORDINAL_POSITION from INFORMATION_SCHEMA.COLUMNS"
                            + " where TABLE_SCHEMA = ? and TABLE_NAME = ?",
                    schema,
                    table);
            column = positions.isEmpty() ? NO_COLUMN : Integer.parseInt(positions.get(0)) - 1;
        }

        @Override
        public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
            if (column == NO_COLUMN || !(after[column] instanceof String value)) {
                return;
            }
            String commitment = value.strip();
            boolean canBeCommitment = commitment.length() == 2 * Hash.SIZE;
            if (canBeCommitment && isErased(connection, commitment.toLowerCase(Locale.ROOT))) {
                throw new SQLException(REJECTION, CHECK_VIOLATION, Integer.parseInt(CHECK_VIOLATION));
            }
        }

        private boolean isErased(Connection connection, String commitment) throws SQLException {
            boolean seesNewRows = connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED;
            return seesNewRows ? isListed(connection, commitment) : collides(connection, commitment);
        }

        private boolean isListed(Connection connection, String commitment) throws SQLException {
            try (PreparedStatement select =
                    connection.prepareStatement("select 1 from " + erased + " where commitment = ?")) {
                select.setString(1, commitment);
                try (ResultSet found = select.executeQuery()) {
                    return found.next();
                }
            }
        }

        /** Attempts an insert and rolls it back. The primary key check also sees rows outside this transaction's snapshot. */
        private boolean collides(Connection connection, String commitment) throws SQLException {
            try {
                update(connection, "insert into " + erased + " values (?)", commitment);
            } catch (SQLException e) {
                if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
                    return true;
                }
                throw e;
            }
            update(connection, "delete from " + erased + " where commitment = ?", commitment);
            return false;
        }

        private static void update(Connection connection, String statement, String commitment) throws SQLException {
            try (PreparedStatement update = connection.prepareStatement(statement)) {
                update.setString(1, commitment);
                update.executeUpdate();
            }
        }
    }
}
