package org.tallystick.projection;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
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

    /** Likewise for each party's copy of private data. */
    static final String COPIES = "attachments/copies";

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
    private final Set<Long> erasingParties = new TreeSet<>(); // those that have erased a copy
    private long awaitedFor = NO_HEIGHT; // height of the guard's latest erasure when those writers were found
    private Mark done = Mark.NONE; // erasures up to this mark have been applied
    private String doneFor = ""; // the query that selected those erasures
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
     * @param parties asked only once a party has erased a copy
     */
    void eraseUpTo(Mark mark, Map<String, SqlTable> tables, Map<String, Long> rejected, NodeParties parties)
            throws SQLException {
        Optional<SqlTable> registry = decoded(tables, ATTACHMENTS);
        if (references.isEmpty() || registry.isEmpty()) {
            return;
        }
        Optional<SqlTable> copies = decoded(tables, COPIES);
        for (SqlTable table : Stream.concat(registry.stream(), copies.stream()).toList()) {
            if (rejected.containsKey(table.name())) {
                throw new SQLException(
                        "the database rejects rows of " + table.name() + ", so erased attachments may be missed",
                        SqlSession.MISMATCH);
            }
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
        String entries = erasedIn(registry.get(), "key")
                + (copies.isEmpty() ? "" : ownErased(registry.get(), copies.get(), parties));
        if (!entries.equals(doneFor)) { // the node may have moved, so that earlier erasures concern it now
            done = Mark.NONE;
            sweep = true;
        }
        long newest = heightOfLastErasure(entries, done.height());
        if (sweep || newest != NO_HEIGHT) {
            boolean repeatAll = sweep || !sql.exists(sql.prefixed(ErasureGuard.TABLE));
            erase(entries, repeatAll ? NO_HEIGHT : done.height(), newest);
        }
        commit(newest);
        done = mark;
        doneFor = entries;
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
    private long heightOfLastErasure(String entries, long after) throws SQLException {
        String query = "select coalesce(max(e.block_height), " + NO_HEIGHT + ")" + erasedAfter(entries, after);
        return sql.queryFirst(query, row -> row.getLong(1)).orElseThrow();
    }

    /**
     * Runs the three steps for erasures after the given height.
     *
     * @param newest the height of the latest unapplied erasure, or {@link #NO_HEIGHT}
     */
    private void erase(String entries, long after, long newest) throws SQLException {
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
    private void updateGuards(String entries, long after) throws SQLException {
        String ofErased = erasedAfter(entries, after);
        String barred = sql.prefixed(ErasureGuard.TABLE);
        sql.execute("insert into " + barred + " select e.commitment" + ofErased + " and not exists (select 1 from "
                + barred + " b where b.commitment = e.commitment)");
        if (after == NO_HEIGHT) {
            // Unblock commitments that were erased only in a lost history.
            sql.execute("delete from " + barred + " b where not exists (select 1" + ofErased
                    + " and e.commitment = b.commitment)");
        }
    }

    /** Builds a query for the commitments erased after a height, in both lower and upper case. */
    private String commitmentsInBothCases(String entries, long after) {
        // so that the application's collation applies
        String collation = sql.isPostgres() ? " collate \"default\"" : "";
        String ofErased = collation + erasedAfter(entries, after);
        return "select e.commitment" + ofErased + " union all select upper(e.commitment)" + ofErased;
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

    private static Optional<SqlTable> decoded(Map<String, SqlTable> tables, String id) {
        return Optional.ofNullable(tables.get(id))
                .filter(table -> table.decoder().isPresent());
    }

    /** Builds a query for the commitment and the height of a table's erased rows. */
    private static String erasedIn(SqlTable table, String commitment) {
        return "select " + column(table, commitment) + " as commitment, block_height from " + table.name() + " where "
                + column(table, "value.erasure") + " is not null";
    }

    /**
     * Builds what adds this node's erased copies to {@link #erasedIn}. As for its files, these are the copies of its present party,
     * and those of a former party unless the present one is a party to the attachment too.
     */
    private String ownErased(SqlTable registry, SqlTable copies, NodeParties parties) throws SQLException {
        String party = column(copies, "key.party");
        erasingParties.addAll(sql.query(
                "select distinct " + party + " from " + copies.name() + " where " + column(copies, "value.erasure")
                        + " is not null and block_height > " + done.height(),
                row -> row.getLong(1)));
        Optional<Long> present = erasingParties.isEmpty() ? Optional.empty() : parties.present();
        String ofParty = " union all " + erasedIn(copies, "key.commitment") + " and " + party + " = ";
        StringBuilder query = new StringBuilder();
        for (long number : erasingParties) {
            if (present.equals(Optional.of(number))) {
                query.append(ofParty).append(number);
            } else if (parties.hasServed(number)) {
                query.append(ofParty).append(number);
                present.ifPresent(own -> query.append(unlessSharedWith(own, registry, copies)));
            }
        }
        return query.toString();
    }

    /** Builds a condition on a copy. The organisation of its class is an {@code @} and the parties, separated by commas. */
    private static String unlessSharedWith(long party, SqlTable registry, SqlTable copies) {
        return " and not exists (select 1 from " + registry.name() + " r where r." + column(registry, "key") + " = "
                + copies.name() + "." + column(copies, "key.commitment") + " and replace(r."
                + column(registry, "value.terms.dataClass.organisation") + ", '@', ',') || ',' like '%," + party
                + ",%')";
    }

    /** Builds the FROM and WHERE clauses that select, as {@code e}, the rows of {@link #erasedIn} after a height. */
    private static String erasedAfter(String entries, long height) {
        return " from (" + entries + ") e where e.block_height > " + height;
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
