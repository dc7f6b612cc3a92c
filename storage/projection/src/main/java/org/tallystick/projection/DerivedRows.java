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
 * Deletes application rows derived from erased attachments, and prevents new ones.
 *
 * <p>It adds the commitments to the table that the {@link ErasureGuard} reads, waits for transactions that may already have
 * passed the guard, and then deletes the rows. Not thread-safe; bound to one connection.
 */
final class DerivedRows {
    /** The id of the table that records which attachments are erased. */
    static final String ATTACHMENTS = "attachments/entries";

    /** Sentinel height below all blocks. */
    private static final long NO_HEIGHT = -1;

    /** A sweep reapplies all erasures, repairing any intervening changes to the application's tables or their guards. */
    private static final int RUNS_BETWEEN_SWEEPS = 60;

    private static final long POLL_MS = 20;
    private static final int MAX_POLLS = 25;

    private final SqlSession sql;
    private final SqlPosition position;
    private final List<Reference> references;
    private final ErasureGuard guard;
    private final LongConsumer pauseMillis;
    private final Set<String> awaitedWriters = new HashSet<>();
    private long awaitedFor = NO_HEIGHT; // height of the guard's latest erasure when those writers were found
    private Mark done = Mark.NONE; // erasures up to this mark have been applied
    private Set<String> locations = Set.of();
    private int runsUntilSweep;

    /** An application column containing hex-encoded commitments. */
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

    /** Installs guards on the tables that exist, and commits. */
    static void prepare(SqlSession sql, List<Reference> references) throws SQLException {
        for (Reference reference : references) {
            sql.beginBrief();
            if (sql.hasTable(reference.table())) {
                install(sql, List.of(reference));
            }
            sql.commit();
        }
    }

    /** Installs the guards. Returns a description of each table that is unique, even across databases. */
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

    /** Returns the tables that the last successful {@link #eraseUpTo} deleted from. */
    Set<String> locations() {
        return locations;
    }

    /**
     * Returns only when no row derived from an attachment erased up to a block remains or can still be committed. Uses separate
     * transactions, so a failure delays the node's erasure confirmation but not the projection.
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
        if (mark.height() < done.height() || !position.isOnChain(done)) {
            done = Mark.NONE; // the node has lost blocks
        }
        runsUntilSweep--;
        // The first run also sweeps, so that a wrong table name is detected before the first erasure.
        boolean sweep = runsUntilSweep < 0 || !done.hasState();
        if (!sweep && mark.height() == done.height()) {
            return;
        }
        sql.beginBrief();
        long newest = heightOfLastErasure(entries, done.height());
        if (sweep || newest != NO_HEIGHT) {
            boolean repeatAll = sweep || !sql.exists(sql.prefixed(ErasureGuard.TABLE));
            erase(entries, repeatAll ? NO_HEIGHT : done.height(), newest);
        }
        commit(newest);
        done = mark;
        if (sweep) {
            runsUntilSweep = RUNS_BETWEEN_SWEEPS;
        }
    }

    /** The node is about to confirm any new erasure, so its steps must survive a database crash. */
    private void commit(long newest) throws SQLException {
        if (newest == NO_HEIGHT) {
            sql.commit();
        } else {
            sql.commitDurably();
        }
    }

    /** {@link #NO_HEIGHT} if there is no erasure after that height. */
    private long heightOfLastErasure(SqlTable entries, long after) throws SQLException {
        String query = "select coalesce(max(e.block_height), " + NO_HEIGHT + ")" + erasedAfter(entries, after);
        return sql.queryFirst(query, row -> row.getLong(1)).orElseThrow();
    }

    /**
     * Runs the three steps for erasures after the given height.
     *
     * @param newest the height of the latest unapplied erasure, or {@link #NO_HEIGHT}
     */
    private void erase(SqlTable entries, long after, long newest) throws SQLException {
        Set<String> guarded = install(sql, references);
        updateGuards(entries, after);
        commit(newest);
        if (newest != NO_HEIGHT) {
            awaitWriters(newest);
        }
        sql.beginBrief();
        String commitments = commitmentsInBothCases(entries, after);
        for (Reference reference : references) {
            delete(reference, commitments);
        }
        locations = guarded;
    }

    /** Adds the commitments that were erased after a height to the table that the guards read. */
    private void updateGuards(SqlTable entries, long after) throws SQLException {
        String commitment = commitmentIn(entries);
        String ofErased = erasedAfter(entries, after);
        String barred = sql.prefixed(ErasureGuard.TABLE);
        sql.execute("insert into " + barred + " select " + commitment + ofErased + " and not exists (select 1 from "
                + barred + " b where b.commitment = " + commitment + ")");
        if (after == NO_HEIGHT) {
            // Unblock commitments that were erased only in a lost history.
            sql.execute("delete from " + barred + " b where not exists (select 1" + ofErased + " and " + commitment
                    + " = b.commitment)");
        }
    }

    /** Builds a query for the commitments erased after a height, in both lower and upper case. */
    private String commitmentsInBothCases(SqlTable entries, long after) {
        String commitment = commitmentIn(entries);
        // so that the application's collation applies
        String collation = sql.isPostgres() ? " collate \"default\"" : "";
        String ofErased = collation + erasedAfter(entries, after);
        return "select " + commitment + ofErased + " union all select upper(" + commitment + ")" + ofErased;
    }

    /**
     * Returns once the transactions that were writing when the guards were updated have ended. The first call for these
     * erasures waits briefly. Later calls only check, and ignore newer transactions.
     */
    private void awaitWriters(long newest) throws SQLException {
        int pollsLeft = 0;
        if (awaitedFor != newest) {
            awaitedWriters.clear();
            awaitedWriters.addAll(openWriters());
            awaitedFor = newest;
            pollsLeft = MAX_POLLS;
        }
        while (isAnAwaitedWriterOpen()) {
            if (pollsLeft == 0) {
                List<String> tables = references.stream().map(Reference::table).toList();
                throw new SQLException(
                        "a transaction that has written into one of " + tables + " is still open", SqlSession.MISMATCH);
            }
            pollsLeft--;
            pauseMillis.accept(POLL_MS);
        }
        awaitedFor = NO_HEIGHT;
    }

    private boolean isAnAwaitedWriterOpen() throws SQLException {
        if (awaitedWriters.isEmpty()) {
            return false;
        }
        Set<String> open = openWriters();
        if (!open.contains(ErasureGuard.PREPARED)) { // a prepared transaction could be any of them
            awaitedWriters.retainAll(open);
        }
        return !awaitedWriters.isEmpty();
    }

    private Set<String> openWriters() throws SQLException {
        Set<String> writers = new HashSet<>();
        for (Reference reference : references) {
            writers.addAll(guard.openWriters(reference));
        }
        sql.rollback();
        return writers;
    }

    /** Builds the FROM and WHERE clauses that select, as {@code e}, the entries erased after a height. */
    private static String erasedAfter(SqlTable entries, long height) {
        return " from " + entries.name() + " e where e." + column(entries, "value.erasure")
                + " is not null and e.block_height > " + height;
    }

    private static String commitmentIn(SqlTable entries) {
        return "e." + column(entries, "key");
    }

    private static String column(SqlTable table, String path) {
        return table.columnOf(table.fieldsAt(path).get(0)).orElseThrow();
    }

    private void delete(Reference reference, String commitments) throws SQLException {
        String rows = " from " + reference.table() + " where " + reference.column() + " in (" + commitments + ")";
        sql.execute("delete" + rows);
        if (sql.finds("select 1" + rows + " limit 1")) {
            throw new SQLException(
                    "rows of erased attachments stay in " + reference.table()
                            + "; remove the trigger or rule that keeps them",
                    SqlSession.MISMATCH);
        }
    }
}
