package org.tallystick.application.internal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.Hash;

/** Data access for the dossier index, for H2 and PostgreSQL. The projection deletes rows when their attachment is erased. */
record TermTable(SqlConnections database) {
    static final String NAME = "kit_terms";
    static final String COMMITMENT = "commitment";

    private static final int TERMS_PER_QUERY = 500;
    private static final String ROWS = "select term, filing, dossier, version from " + NAME;
    private static final String CURSORS = "select changes, height, witness from kit_cursors";

    /** A version that has a term; {@code filing} is the number of the change that filed it. */
    record TermRow(String term, long filing, Hash dossier, int version) {}

    /**
     * The position up to which an organisation's changes have been indexed.
     *
     * @param height of the last block whose state was read for the rows
     * @param fingerprint a digest of that block's hash, the kinds, and the database's crash count
     */
    record Cursor(long change, long height, String fingerprint) {}

    /** A batch of changes to the table. Inserts are applied first. */
    static final class TermUpdate {
        private final List<List<Object>> added = new ArrayList<>();
        private final List<List<Object>> removedTerms = new ArrayList<>();
        private final List<List<Object>> removedVersions = new ArrayList<>();
        private boolean hasMarks;

        void add(TermRow row, Hash commitment, String scope) {
            added.add(List.of(row.term(), row.filing(), row.dossier(), row.version(), commitment, scope));
        }

        /** Adds a placeholder row for a version that has not been read. */
        void addMark(TermRow row, Hash commitment, String scope) {
            add(row, commitment, scope);
            hasMarks = true;
        }

        boolean hasMarks() {
            return hasMarks;
        }

        boolean isEmpty() {
            return added.isEmpty() && removedTerms.isEmpty() && removedVersions.isEmpty();
        }

        void removeTerm(String term, long filing) {
            removedTerms.add(List.of(term, filing));
        }

        void removeVersion(Hash commitment) {
            removedVersions.add(List.of(commitment));
        }
    }

    /** Creates missing tables. A cursor never outlives the rows that it describes. */
    void create() throws SQLException {
        synchronized (database.ddlLock()) {
            createMissing();
        }
    }

    private void createMissing() throws SQLException {
        if (!canRead(ROWS) || !canRead(CURSORS)) {
            database.write(sql -> SqlConnections.update(sql, "drop table if exists kit_cursors"));
            database.write(sql -> SqlConnections.update(
                    sql,
                    "create table if not exists kit_cursors (scope varchar(32) primary key, changes bigint not null,"
                            + " height bigint not null, witness varchar(64) not null)"));
            database.write(sql -> SqlConnections.update(
                    sql,
                    "create table if not exists " + NAME + " (term varchar(32) not null, filing bigint not null,"
                            + " dossier varchar(64) not null, version integer not null, " + COMMITMENT
                            + " varchar(64) not null, scope varchar(32) not null, primary key (term, filing))"));
        }
        database.write(sql -> SqlConnections.update(
                sql, "create index if not exists kit_terms_by_commitment on " + NAME + " (" + COMMITMENT + ")"));
    }

    private boolean canRead(String query) throws SQLException {
        try {
            database.read(sql -> SqlConnections.select(sql, query + " where 1 = 0", row -> true));
            return true;
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("42")) { // no such table or column
                return false;
            }
            throw e;
        }
    }

    Optional<Cursor> cursor(String scope) throws SQLException {
        return database
                .read(sql -> SqlConnections.select(
                        sql,
                        CURSORS + " where scope = ?",
                        row -> new Cursor(row.getLong(1), row.getLong(2), row.getString(3)),
                        scope))
                .stream()
                .findFirst();
    }

    void reset(String scope, Cursor start) throws SQLException {
        database.write(sql -> {
            SqlConnections.update(sql, "delete from kit_cursors where scope = ?", scope);
            SqlConnections.update(sql, "delete from " + NAME + " where scope = ?", scope);
            return SqlConnections.update(
                    sql,
                    "insert into kit_cursors values (?, ?, ?, ?)",
                    scope,
                    start.change(),
                    start.height(),
                    start.fingerprint());
        });
    }

    /** Applies an update and moves the cursor in one transaction; does nothing if another process has moved it. */
    void apply(String scope, Cursor from, Cursor to, TermUpdate update) throws SQLException {
        database.write(sql -> {
            int moved = SqlConnections.update(
                    sql,
                    "update kit_cursors set changes = ?, height = ?, witness = ?"
                            + " where scope = ? and changes = ? and witness = ?",
                    to.change(),
                    to.height(),
                    to.fingerprint(),
                    scope,
                    from.change(),
                    from.fingerprint());
            if (moved == 1) {
                SqlConnections.updateEach(sql, "insert into " + NAME + " values (?, ?, ?, ?, ?, ?)", update.added);
                SqlConnections.updateEach(
                        sql, "delete from " + NAME + " where term = ? and filing = ?", update.removedTerms);
                SqlConnections.updateEach(
                        sql, "delete from " + NAME + " where " + COMMITMENT + " = ?", update.removedVersions);
            }
            return null;
        });
    }

    /** Replaces a term in all its rows. Writes nothing if there are none. */
    void rename(String term, String next) throws SQLException {
        if (!rows(term, List.of(), 0, 1).isEmpty()) {
            database.write(
                    sql -> SqlConnections.update(sql, "update " + NAME + " set term = ? where term = ?", next, term));
        }
    }

    /** Returns a term's rows after a filing, in order, restricted to versions that also have the other given terms. */
    List<TermRow> rows(String term, List<String> alsoTerms, long after, int max) throws SQLException {
        WhereClause where = new WhereClause().and("t.term = ?", term).and("t.filing > ?", after);
        alsoTerms.forEach(also ->
                where.and("exists (select 1 from " + NAME + " o where o.term = ? and o.filing = t.filing)", also));
        String query = ROWS + " t" + where.sql() + "order by term, filing limit " + max;
        return database.read(sql -> SqlConnections.select(sql, query, TermTable::row, where.arguments()));
    }

    /** The last rows of a term before a filing, the newest first. */
    List<TermRow> rowsBefore(String term, long before, int max) throws SQLException {
        String query = ROWS + " where term = ? and filing < ? order by term desc, filing desc limit " + max;
        return database.read(sql -> SqlConnections.select(sql, query, TermTable::row, term, before));
    }

    /** Returns all rows for the given terms. */
    List<TermRow> rows(List<String> terms) throws SQLException {
        List<TermRow> rows = new ArrayList<>();
        for (List<String> some : Chunks.of(terms, TERMS_PER_QUERY)) {
            String query = ROWS + " where term in (" + String.join(", ", Collections.nCopies(some.size(), "?")) + ")";
            rows.addAll(database.read(sql -> SqlConnections.select(sql, query, TermTable::row, some.toArray())));
        }
        return rows;
    }

    private static TermRow row(ResultSet row) throws SQLException {
        return new TermRow(row.getString(1), row.getLong(2), Hash.fromHex(row.getString(3)), row.getInt(4));
    }
}
