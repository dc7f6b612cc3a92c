package org.tallystick.projection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.api.Projection.Row;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Dead-letter table for changes rejected by an application constraint, index or trigger. It stores the latest change of each
 * such row, with everything needed to retry it.
 */
final class RejectedRows {
    static final String TABLE = "rejected";
    static final String COLUMNS = "table_name varchar, row_key bytea, sql_state varchar not null,"
            + " contract varchar, record_name varchar, row_value bytea, block_height bigint, block_time_ms bigint,"
            + " transaction_id varchar(64), transaction_sender varchar(64), primary key (table_name, row_key)";

    private static final int MAX_RETRIED = 64;

    private final SqlSession sql;
    private final String name;

    // Retries resume after this table and key.
    private String lastTable = "";
    private Bytes lastKey = Bytes.EMPTY;

    /** A row to write. */
    record Put(SqlTable.Source source, Row row) {}

    /**
     * A change to one row.
     *
     * @param table the SQL table name
     * @param put empty for a deletion
     */
    record Change(String table, Bytes key, Optional<Put> put) {}

    RejectedRows(SqlSession sql) {
        this.sql = sql;
        this.name = sql.prefixed(TABLE);
    }

    /** Returns the number of rejected changes by table name, omitting tables with none. */
    Map<String, Long> counts() throws SQLException {
        Map<String, Long> counts = new TreeMap<>();
        sql.query(
                        "select table_name, count(*) from " + name + " group by table_name",
                        row -> Map.entry(row.getString(1), row.getLong(2)))
                .forEach(count -> counts.put(count.getKey(), count.getValue()));
        return counts;
    }

    void add(Change change, String sqlState) throws SQLException {
        Optional<SqlTable.Source> source = change.put().map(Put::source);
        Optional<Row> row = change.put().map(Put::row);
        sql.execute(
                "insert into " + name + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                change.table(),
                change.key().toArray(),
                sqlState,
                source.map(SqlTable.Source::contract).orElse(null),
                source.map(SqlTable.Source::name).orElse(null),
                row.map(Row::value).map(Bytes::toArray).orElse(null),
                row.map(Row::height).orElse(null),
                row.flatMap(Row::time).map(Instant::toEpochMilli).orElse(null),
                row.flatMap(Row::transaction).map(Hash::toHex).orElse(null),
                row.flatMap(Row::sender).map(AccountId::toString).orElse(null));
    }

    /** Discards rejected changes that are superseded by later ones. */
    void dropReplacedBy(List<Change> later) throws SQLException {
        sql.batch(
                "delete from " + name + " where table_name = ? and row_key = ?",
                later.stream()
                        .map(change ->
                                List.<Object>of(change.table(), change.key().toArray()))
                        .toList());
    }

    /** Discards a table's rejected changes from the given key onwards. */
    void dropFrom(SqlTable table, Bytes key) throws SQLException {
        sql.execute("delete from " + name + " where table_name = ? and row_key >= ?", table.name(), key.toArray());
    }

    /** Returns the next changes to retry; successive calls cycle through all of them. */
    List<Change> next() throws SQLException {
        List<Change> changes = sql.query(
                "select table_name, row_key, contract, record_name, row_value, block_height, transaction_id,"
                        + " block_time_ms, transaction_sender from " + name
                        + " where (table_name, row_key) > (?, ?) order by table_name, row_key limit " + MAX_RETRIED,
                RejectedRows::read,
                lastTable,
                lastKey.toArray());
        boolean atEnd = changes.size() < MAX_RETRIED;
        lastTable = atEnd ? "" : changes.get(MAX_RETRIED - 1).table();
        lastKey = atEnd ? Bytes.EMPTY : changes.get(MAX_RETRIED - 1).key();
        return changes;
    }

    private static Change read(ResultSet found) throws SQLException {
        Bytes key = Bytes.wrap(found.getBytes("row_key"));
        boolean isRemoval = found.getString("contract") == null;
        if (isRemoval) {
            return new Change(found.getString("table_name"), key, Optional.empty());
        }
        Row row = new Row(
                key,
                Bytes.wrap(found.getBytes("row_value")),
                found.getLong("block_height"),
                Optional.ofNullable(found.getString("transaction_id")).map(Hash::fromHex),
                Optional.ofNullable(found.getObject("block_time_ms", Long.class))
                        .map(Instant::ofEpochMilli),
                Optional.ofNullable(found.getString("transaction_sender")).map(AccountId::fromHex));
        SqlTable.Source source = new SqlTable.Source(found.getString("contract"), found.getString("record_name"));
        return new Change(found.getString("table_name"), key, Optional.of(new Put(source, row)));
    }
}
