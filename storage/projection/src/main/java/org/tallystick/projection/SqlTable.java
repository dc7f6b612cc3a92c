package org.tallystick.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.api.Projection;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.ValueJson;

/**
 * A table or event log in the database. Beside its columns it has {@code row_key} and {@code row_value}, as the ledger has them.
 *
 * @param name in the database
 * @param columns by name, the height first
 * @param log whether it has events
 * @param postgres whether the database is PostgreSQL, else H2
 */
record SqlTable(String name, Map<String, SqlColumn> columns, boolean log, boolean postgres) {
    static final SqlColumn HEIGHT = new SqlColumn("height", FieldType.Basic.LONG);

    private static final int ROWS_A_STATEMENT = 32;
    private static final int MAX_PAGE_BYTES = 1 << 20;
    private static final int MAX_QUERY_SECONDS = 5;
    private static final int MAX_ORDERED_BYTES = 1_100;

    /** The values of a row for {@link #put}, from its fields by {@link SqlColumn#id()}. */
    List<Object> row(Bytes key, Bytes value, Map<String, Object> fields) {
        List<Object> row = new ArrayList<>(List.of(key.toArray(), value.toArray()));
        columns.values().forEach(column -> row.add(fields.get(column.id())));
        return row;
    }

    /** Inserts rows with different keys; in a table of the state they replace those that exist. */
    void put(Connection connection, List<List<Object>> rows) throws SQLException {
        int whole = rows.size() - rows.size() % ROWS_A_STATEMENT;
        batch(connection, insert(ROWS_A_STATEMENT), rows.subList(0, whole), ROWS_A_STATEMENT);
        batch(connection, insert(1), rows.subList(whole, rows.size()), 1);
    }

    /** Deletes rows, each given as its key alone. */
    void remove(Connection connection, List<List<Object>> keys) throws SQLException {
        batch(connection, "delete from " + name + " where row_key = ?", keys, 1);
    }

    private String insert(int rows) {
        String into = " into " + name + " (row_key, row_value, " + String.join(", ", columns.keySet()) + ")";
        String values =
                " values " + String.join(", ", Collections.nCopies(rows, "(?, ?" + ", ?".repeat(columns.size()) + ")"));
        if (log) {
            return "insert" + into + values;
        }
        return postgres
                ? "insert" + into + values + " on conflict (row_key) do update set row_value = excluded.row_value"
                        + columns.keySet().stream()
                                .map(column -> ", " + column + " = excluded." + column)
                                .collect(Collectors.joining())
                : "merge" + into + " key (row_key)" + values;
    }

    private static void batch(Connection connection, String sql, List<List<Object>> rows, int each)
            throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int from = 0; from < rows.size(); from += each) {
                bind(
                        statement,
                        rows.subList(from, from + each).stream()
                                .flatMap(List::stream)
                                .toList());
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    static void bind(PreparedStatement statement, List<Object> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            statement.setObject(i + 1, values.get(i));
        }
    }

    /** Reads a page. It continues after the last row's values, so rows that come or go meanwhile shift nothing. */
    Projection.RowPage select(Connection connection, Projection.Selection wanted, long height, Hash block)
            throws SQLException {
        Optional<String> order = wanted.order().map(this::column);
        if (order.isPresent()
                && columns.get(order.get()).type().maxSize() > MAX_ORDERED_BYTES) { // it becomes part of an address
            throw new IllegalArgumentException(
                    "rows are ordered only by fields of at most " + MAX_ORDERED_BYTES + " bytes");
        }
        List<Object> values = new ArrayList<>();
        StringBuilder sql = new StringBuilder("select row_key, row_value, block_height, " + order.orElse("0")
                + (log ? ", transaction_id, block_time, transaction_sender" : "") + " from " + name + " where "
                + (log ? "block_height <= " + height : "true"));
        for (Projection.Filter filter : wanted.where()) {
            String operator = List.of("=", "<>", "<", "<=", ">", ">=")
                    .get(filter.comparison().ordinal());
            sql.append(" and " + column(filter.field()) + " " + operator + " ?");
            values.add(parse(column(filter.field()), filter.value()));
        }
        wanted.after()
                .ifPresent(cursor -> sql.append(after(cursor, order, wanted.descending() ? " < ?" : " > ?", values)));
        String direction = wanted.descending() ? " desc" : "";
        // Absent values count as the greatest, as in the indexes of PostgreSQL.
        String absent = wanted.descending() ? " nulls first, " : " nulls last, ";
        sql.append(
                " order by " + order.map(column -> column + direction + absent).orElse("") + "row_key" + direction);
        try (PreparedStatement select = connection.prepareStatement(sql + " limit " + (wanted.limit() + 1))) {
            select.setQueryTimeout(MAX_QUERY_SECONDS);
            select.setFetchSize(100);
            bind(select, values);
            try (ResultSet found = select.executeQuery()) {
                return page(found, order, wanted.limit(), height, block);
            } finally {
                select.setQueryTimeout(0); // H2 keeps it for the connection, which may be the host's next
            }
        }
    }

    private String after(String cursor, Optional<String> order, String beyond, List<Object> values) {
        String[] parts = cursor.split(":", 2);
        boolean ascending = beyond.contains(">");
        values.add(Bytes.fromHex(parts[0]).toArray());
        if (order.isEmpty()) {
            return " and row_key" + beyond;
        }
        String column = order.get();
        if (parts.length == 1) {
            return " and (row_key" + beyond + " and " + column + " is null"
                    + (ascending ? ")" : " or " + column + " is not null)");
        }
        values.addAll(Collections.nCopies(2, parse(column, parts[1])));
        boolean absentFollow = ascending && !column.equals("block_time");
        return " and ((row_key" + beyond + " or " + column + beyond + ") and " + column + beyond.replace(" ?", "= ?")
                + (absentFollow ? " or " + column + " is null)" : ")");
    }

    private Projection.RowPage page(ResultSet found, Optional<String> order, int limit, long height, Hash block)
            throws SQLException {
        List<Projection.Row> rows = new ArrayList<>();
        String cursor = "";
        int bytes = 0;
        while (found.next()) {
            if (rows.size() == limit || bytes > MAX_PAGE_BYTES) {
                return new Projection.RowPage(rows, height, block, Optional.of(cursor));
            }
            Projection.Row row = new Projection.Row(
                    Bytes.wrap(found.getBytes(1)),
                    Bytes.wrap(found.getBytes(2)),
                    found.getLong(3),
                    Optional.ofNullable(log ? Hash.fromHex(found.getString(5)) : null),
                    Optional.ofNullable(
                            log ? found.getObject(6, OffsetDateTime.class).toInstant() : null),
                    Optional.ofNullable(log ? AccountId.fromHex(found.getString(7)) : null));
            String last = order.isPresent() ? columns.get(order.get()).text(found, 4) : null;
            cursor = row.key().toHex() + (last == null ? "" : ":" + last);
            bytes += row.value().size();
            rows.add(row);
        }
        return new Projection.RowPage(rows, height, block, Optional.empty());
    }

    private Object parse(String column, String text) {
        if (text.indexOf(0) >= 0) {
            throw new IllegalArgumentException("no value has the character U+0000");
        }
        return SqlColumn.jdbc(ValueJson.parse(columns.get(column).type(), text));
    }

    private String column(String path) {
        return columns.keySet().stream()
                .filter(column -> columns.get(column).path().equals(path))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no field " + path + "; there are "
                        + columns.values().stream().map(SqlColumn::path).toList()));
    }
}
