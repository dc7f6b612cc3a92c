package org.tallystick.projection;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Projection.Row;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.projection.RejectedRows.Change;
import org.tallystick.projection.RejectedRows.Put;
import org.tallystick.support.ThrottledLogger;

/**
 * Writes and deletes rows in batches. Any account can choose a value that violates one of the application's constraints or
 * indexes, so a rejected change goes to {@link RejectedRows} and all others are still written. A row changes at most once
 * between flushes.
 */
final class RowWriter {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RowWriter.class);
    private static final int MAX_BUFFERED_BYTES = 4 << 20;
    private static final int BYTES_PER_VALUE = 100; // estimated heap overhead per value
    private static final int KEYS_PER_QUERY = 10_000;

    private final SqlSession sql;
    private final RejectedRows rejected;
    private final BooleanSupplier cancelled;
    private final Map<String, SqlTable> tablesByName = new HashMap<>();
    private final Map<String, List<Pending>> puts = new TreeMap<>();
    private final Map<String, List<Pending>> removals = new TreeMap<>();
    private final Set<String> withRejections = new HashSet<>();
    private long bufferedBytes;

    /** A change and its SQL parameter values. */
    private record Pending(Change change, List<Object> values) {}

    /** An existing row; quarantined if a change to it was rejected. */
    private record StoredRow(Bytes key, long height, boolean quarantined) {}

    /** Callback for one page of a table's rows. */
    @FunctionalInterface
    private interface PageWork {
        void run(List<StoredRow> page) throws SQLException;
    }

    /** Creates a writer for one transaction. */
    RowWriter(SqlSession sql, Map<String, SqlTable> tables, RejectedRows rejected, BooleanSupplier cancelled)
            throws SQLException {
        this.sql = sql;
        this.rejected = rejected;
        this.cancelled = cancelled;
        tables.values().forEach(table -> tablesByName.put(table.name(), table));
        withRejections.addAll(rejected.counts().keySet());
    }

    /** Inserts or replaces a row; changes nothing if the table's schema does not describe it. */
    void put(SqlTable table, SqlTable.Source source, Row row) throws MalformedException {
        Change change = new Change(table.name(), row.key(), Optional.of(new Put(source, row)));
        buffer(puts, new Pending(change, table.values(source, row)));
    }

    void remove(SqlTable table, Bytes key) {
        buffer(removals, new Pending(new Change(table.name(), key, Optional.empty()), List.of(key.toArray())));
    }

    private void buffer(Map<String, List<Pending>> batchesByTable, Pending pending) {
        batchesByTable
                .computeIfAbsent(pending.change().table(), unused -> new ArrayList<>())
                .add(pending);
        bufferedBytes +=
                pending.values().stream().mapToLong(RowWriter::estimatedBytes).sum();
        if (bufferedBytes > MAX_BUFFERED_BYTES) {
            flush();
        }
    }

    private static long estimatedBytes(Object value) {
        if (value instanceof String text) {
            return (long) BYTES_PER_VALUE + text.length();
        } else if (value instanceof byte[] bytes) {
            return BYTES_PER_VALUE + 2L * bytes.length; // the change also holds a copy
        }
        return BYTES_PER_VALUE;
    }

    /** Deletes rows with an obsolete height, starting at a key, except those whose replacement was rejected. */
    void removeObsolete(SqlTable table, Bytes firstKey, LongPredicate obsolete) throws SQLException {
        inPages(
                table,
                firstKey,
                page -> page.stream()
                        .filter(row -> obsolete.test(row.height()) && !row.quarantined())
                        .forEachOrdered(row -> remove(table, row.key())));
    }

    /** Changes the block height of rows page by page. A single statement would load them all into H2's heap. */
    void changeHeight(SqlTable table, long height, long changed) throws SQLException {
        String update = "update " + table.name() + " set block_height = ? where row_key = ?";
        inPages(
                table,
                Bytes.EMPTY,
                page -> sql.batch(
                        update,
                        page.stream()
                                .filter(row -> row.height() == height)
                                .map(row -> List.<Object>of(changed, row.key().toArray()))
                                .toList()));
    }

    /** Pages through the rows starting at a key, flushing before and after each page. */
    private void inPages(SqlTable table, Bytes firstKey, PageWork work) throws SQLException {
        flush();
        Optional<Bytes> from = Optional.of(firstKey);
        while (from.isPresent()) {
            // Fetch one extra row to find out whether there is a next page and where it starts.
            List<StoredRow> found = storedRows(table, from.get(), KEYS_PER_QUERY + 1);
            work.run(found.stream().limit(KEYS_PER_QUERY).toList());
            flush();
            from = found.stream().skip(KEYS_PER_QUERY).findFirst().map(StoredRow::key);
        }
    }

    private List<StoredRow> storedRows(SqlTable table, Bytes firstKey, int limit) throws SQLException {
        String isQuarantined = "exists (select 1 from " + sql.prefixed(RejectedRows.TABLE)
                + " r where r.table_name = ? and r.row_key = t.row_key)";
        return sql.query(
                "select t.row_key, t.block_height, " + isQuarantined + " from " + table.name()
                        + " t where t.row_key >= ? order by t.row_key limit " + limit,
                row -> new StoredRow(Bytes.wrap(row.getBytes(1)), row.getLong(2), row.getBoolean(3)),
                table.name(),
                firstKey.toArray());
    }

    /** Retries some of the rejected changes. */
    void retryRejected() throws SQLException {
        if (withRejections.isEmpty()) {
            return;
        }
        for (Change change : rejected.next()) {
            SqlTable table = tablesByName.get(change.table());
            try {
                if (table == null) { // dropped, and not part of any active version
                    rejected.dropReplacedBy(List.of(change));
                } else if (change.put().isEmpty()) {
                    remove(table, change.key());
                } else if (!table.fields().isEmpty()) {
                    put(table, change.put().get().source(), change.put().get().row());
                }
            } catch (MalformedException e) {
                LOG.debug("a rejected row of {} waits for a node with its schema", change.table(), SafeText.thrown(e));
            }
        }
        flush();
    }

    /** Writes the buffered changes; database errors are wrapped in {@link LedgerException}. */
    void flush() {
        if (cancelled.getAsBoolean()) {
            throw new LedgerClosedException();
        }
        try {
            send(removals);
            send(puts);
        } catch (SQLException e) {
            throw new LedgerException("rows cannot be written", e);
        }
        bufferedBytes = 0;
    }

    private void send(Map<String, List<Pending>> batchesByTable) throws SQLException {
        for (Map.Entry<String, List<Pending>> batch : batchesByTable.entrySet()) {
            if (withRejections.contains(batch.getKey())) {
                rejected.dropReplacedBy(
                        batch.getValue().stream().map(Pending::change).toList());
            }
            writeOrQuarantine(tablesByName.get(batch.getKey()), batch.getValue());
        }
        batchesByTable.clear();
    }

    /** Bisects a failing batch to isolate the rejected rows. */
    private void writeOrQuarantine(SqlTable table, List<Pending> batch) throws SQLException {
        Optional<SQLException> rejection = attempt(table, batch);
        if (rejection.isEmpty()) {
            return;
        }
        if (batch.size() > 1) {
            writeOrQuarantine(table, batch.subList(0, batch.size() / 2));
            writeOrQuarantine(table, batch.subList(batch.size() / 2, batch.size()));
            return;
        }
        if (withRejections.add(table.name())) {
            LOG.warn(
                    "the database rejects a row of {}; other rows are still written",
                    table.name(),
                    SafeText.thrown(rejection.get()));
        }
        rejected.add(batch.get(0).change(), rejection.get().getSQLState());
    }

    /** Writes a batch of either puts or deletes. If a row is rejected, rolls back the batch and returns the error. */
    private Optional<SQLException> attempt(SqlTable table, List<Pending> batch) throws SQLException {
        List<List<Object>> values = batch.stream().map(Pending::values).toList();
        Savepoint before = sql.connection().setSavepoint();
        Optional<SQLException> rejection = Optional.empty();
        boolean arePuts = batch.get(0).change().put().isPresent();
        try {
            if (arePuts) {
                sql.upsert(table.name(), table.columnNames(), values);
            } else {
                sql.batch("delete from " + table.name() + " where row_key = ?", values);
            }
        } catch (SQLException e) {
            boolean isInDoubt = SqlErrors.mayBeStatementOrRowError(e);
            if (!isInDoubt && !SqlErrors.mayBeRowError(e)) {
                throw e;
            }
            sql.connection().rollback(before);
            if (isInDoubt) {
                writeNoRow(table, arePuts);
            }
            rejection = Optional.of(e);
        }
        sql.connection().releaseSavepoint(before);
        return rejection;
    }

    /** Throws if the table rejects puts (or deletes) regardless of the row. */
    private void writeNoRow(SqlTable table, boolean asPut) throws SQLException {
        if (asPut) {
            sql.upsertNothing(table.name(), table.columnNames());
        } else {
            sql.execute("delete from " + table.name() + " where row_key is null");
        }
    }
}
