package org.tallystick.projection;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.tallystick.projection.SqlPosition.Mark;

/** Deletes the rows of the host's tables that were derived from erased attachments. */
final class DerivedRows {
    /** The id of the table that says which attachments are erased. */
    static final String ATTACHMENTS = "attachments/entries";

    private static final int RUNS_BETWEEN_SWEEPS = 60;

    private final SqlSession sql;
    private final SqlPosition position;
    private final List<Reference> references;
    private Mark erased = Mark.NONE;
    private int runsUntilSweep;

    /** A column of the host's that has commitments in hexadecimal. */
    record Reference(String table, String column) {}

    DerivedRows(SqlSession sql, SqlPosition position, List<Reference> references) {
        this.sql = sql;
        this.position = position;
        this.references = references;
    }

    /**
     * Returns only when no row is left of an attachment that was erased up to a block. Has a transaction of its own, so a
     * failure here holds back the node's confirmation of an erasure, but no list.
     *
     * @param mark a block that the database has committed
     * @param rejected the number of rejected rows by table
     */
    void eraseUpTo(Mark mark, Map<String, SqlTable> tables, Map<String, Long> rejected) throws SQLException {
        SqlTable entries = tables.get(ATTACHMENTS);
        if (references.isEmpty() || entries == null || entries.decoder().isEmpty()) {
            return;
        }
        if (rejected.containsKey(entries.name())) {
            throw new SQLException(
                    "the database rejects rows of " + entries.name() + ", so erased attachments may be missed",
                    SqlSession.MISMATCH);
        }
        boolean sweep = --runsUntilSweep < 0 || mark.height() < erased.height() || !position.isOnChain(erased);
        if (!sweep && mark.height() == erased.height()) {
            return;
        }
        sql.begin();
        String ofErased = " from " + entries.name() + " e where e." + column(entries, "value.erasure")
                + " is not null and e.block_height > " + (sweep ? -1 : erased.height());
        if (sweep || exists(ofErased)) { // a sweep also shows a wrong name before the first erasure
            String id = "e." + column(entries, "key");
            String collation = sql.isPostgres() ? " collate \"default\"" : ""; // so that the host's own applies
            String commitments = "select " + id + collation + ofErased + " union all select upper(" + id + ")"
                    + collation + ofErased;
            for (Reference reference : references) {
                delete(reference, commitments);
            }
        }
        sql.commit();
        erased = mark;
        runsUntilSweep = sweep ? RUNS_BETWEEN_SWEEPS : runsUntilSweep;
    }

    private static String column(SqlTable table, String path) {
        return table.columnOf(table.fieldsAt(path).get(0)).orElseThrow();
    }

    private void delete(Reference reference, String commitments) throws SQLException {
        String rows = " from " + reference.table() + " where " + reference.column() + " in (" + commitments + ")";
        sql.execute("delete" + rows);
        if (exists(rows)) {
            throw new SQLException(
                    "rows of erased attachments stay in " + reference.table()
                            + "; remove the trigger or rule that keeps them",
                    SqlSession.MISMATCH);
        }
    }

    private boolean exists(String fromAndWhere) throws SQLException {
        return !sql.query("select 1" + fromAndWhere + " limit 1", row -> true).isEmpty();
    }
}
