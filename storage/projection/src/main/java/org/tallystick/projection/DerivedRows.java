package org.tallystick.projection;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.tallystick.projection.SqlPosition.Mark;

/**
 * Deletes the rows of the host's tables that were derived from erased attachments, so that none can come later. It takes three
 * steps: the commitments go into the table that the {@link ErasureGuard} reads; the transactions that may have passed the guard
 * before that end; the rows are deleted. For one thread and one connection.
 */
final class DerivedRows {
    /** The id of the table that says which attachments are erased. */
    static final String ATTACHMENTS = "attachments/entries";

    private static final int RUNS_BETWEEN_SWEEPS = 60;
    private static final long POLL_MS = 20;
    private static final int MAX_POLLS = 25;

    private final SqlSession sql;
    private final SqlPosition position;
    private final List<Reference> references;
    private final ErasureGuard guard;
    private final LongConsumer pauseMillis;
    private final Set<String> awaitedWriters = new HashSet<>();
    private long awaitedFor = -1; // the height of the last erasure that the guard had when those writers were found
    private Mark erased = Mark.NONE;
    private Set<String> places = Set.of();
    private int runsUntilSweep;

    /** A column of the host's that has commitments in hexadecimal. */
    record Reference(String table, String column) {
        String describe() {
            return "the table " + table + " (column " + column + ")";
        }
    }

    DerivedRows(SqlSession sql, SqlPosition position, List<Reference> references, LongConsumer pauseMillis) {
        this.sql = sql;
        this.position = position;
        this.references = references;
        this.guard = ErasureGuard.of(sql);
        this.pauseMillis = pauseMillis;
    }

    /** Guards those of the tables that exist, and commits. */
    static void prepare(SqlSession sql, List<Reference> references) throws SQLException {
        for (Reference reference : references) {
            sql.beginBrief();
            if (sql.hasTable(reference.table())) {
                install(sql, List.of(reference));
            }
            sql.commit();
        }
    }

    /** Returns a description of each table that no other table has. */
    private static Set<String> install(SqlSession sql, List<Reference> references) throws SQLException {
        sql.lockCatalog();
        if (!sql.exists(sql.prefixed(ErasureGuard.TABLE))) {
            sql.execute("create table " + sql.prefixed(ErasureGuard.TABLE) + " (commitment varchar(64)"
                    + (sql.isPostgres() ? " collate \"C\"" : "") + " primary key)");
        }
        Set<String> described = new TreeSet<>();
        for (Reference reference : references) {
            if (!sql.holdsText(reference.table(), reference.column())) {
                throw new SQLException(reference.describe() + " must have text there", SqlSession.MISMATCH);
            }
            described.add(reference.describe() + " in the database "
                    + ErasureGuard.of(sql).install(reference));
        }
        return described;
    }

    /** The tables in which the last successful {@link #eraseUpTo} has deleted. */
    Set<String> places() {
        return places;
    }

    /**
     * Returns only when no row is left, or can still be committed, of an attachment that was erased up to a block. Has
     * transactions of its own, so a failure here holds back the node's confirmation of an erasure, but no list.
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
        if (mark.height() < erased.height() || !position.isOnChain(erased)) {
            erased = Mark.NONE;
        }
        boolean sweep =
                --runsUntilSweep < 0 || erased.height() < 0; // it also shows a wrong name before the first erasure
        if (!sweep && mark.height() == erased.height()) {
            return;
        }
        sql.beginBrief();
        long newest = sql.query(
                        "select coalesce(max(e.block_height), -1)" + erasedAfter(entries, erased.height()),
                        row -> row.getLong(1))
                .get(0);
        if (sweep || newest >= 0) {
            boolean all = sweep || !sql.exists(sql.prefixed(ErasureGuard.TABLE));
            erase(entries, all ? -1 : erased.height(), newest);
        }
        sql.commit();
        erased = mark;
        runsUntilSweep = sweep ? RUNS_BETWEEN_SWEEPS : runsUntilSweep;
    }

    /**
     * Takes the three steps for the erasures after a height.
     *
     * @param newest the height of the last erasure that has not been carried out, or -1
     */
    private void erase(SqlTable entries, long after, long newest) throws SQLException {
        Set<String> guarded = install(sql, references);
        String id = "e." + column(entries, "key");
        String ofErased = erasedAfter(entries, after);
        String barred = sql.prefixed(ErasureGuard.TABLE);
        sql.execute("insert into " + barred + " select " + id + ofErased + " and not exists (select 1 from " + barred
                + " b where b.commitment = " + id + ")");
        if (after < 0) { // orders of a lost history
            sql.execute("delete from " + barred + " b where not exists (select 1" + ofErased + " and " + id
                    + " = b.commitment)");
        }
        sql.commit();
        if (newest >= 0) {
            awaitWriters(newest);
        }
        sql.beginBrief();
        String collation = sql.isPostgres() ? " collate \"default\"" : ""; // so that the host's own applies
        String commitments =
                "select " + id + collation + ofErased + " union all select upper(" + id + ")" + collation + ofErased;
        for (Reference reference : references) {
            delete(reference, commitments);
        }
        places = guarded;
    }

    /** Waits briefly. A later call for the same erasures only looks, and not at transactions that have begun since. */
    private void awaitWriters(long newest) throws SQLException {
        int polls = 0;
        if (awaitedFor != newest) {
            awaitedWriters.clear();
            awaitedWriters.addAll(openWriters());
            awaitedFor = newest;
            polls = MAX_POLLS;
        }
        while (!awaitedWriters.isEmpty()) {
            Set<String> open = openWriters();
            if (!open.contains(ErasureGuard.PREPARED)) {
                awaitedWriters.retainAll(open);
            }
            if (awaitedWriters.isEmpty()) {
                break;
            } else if (polls-- == 0) {
                throw new SQLException(
                        "a transaction that has written into one of "
                                + references.stream().map(Reference::table).toList() + " is still open",
                        SqlSession.MISMATCH);
            }
            pauseMillis.accept(POLL_MS);
        }
        awaitedFor = -1;
    }

    private Set<String> openWriters() throws SQLException {
        Set<String> writers = new HashSet<>();
        for (Reference reference : references) {
            writers.addAll(guard.openWriters(reference));
        }
        sql.rollback();
        return writers;
    }

    private static String erasedAfter(SqlTable entries, long height) {
        return " from " + entries.name() + " e where e." + column(entries, "value.erasure")
                + " is not null and e.block_height > " + height;
    }

    private static String column(SqlTable table, String path) {
        return table.columnOf(table.fieldsAt(path).get(0)).orElseThrow();
    }

    private void delete(Reference reference, String commitments) throws SQLException {
        String rows = " from " + reference.table() + " where " + reference.column() + " in (" + commitments + ")";
        sql.execute("delete" + rows);
        if (!sql.query("select 1" + rows + " limit 1", row -> true).isEmpty()) {
            throw new SQLException(
                    "rows of erased attachments stay in " + reference.table()
                            + "; remove the trigger or rule that keeps them",
                    SqlSession.MISMATCH);
        }
    }
}
