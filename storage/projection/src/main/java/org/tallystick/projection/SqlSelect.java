package org.tallystick.projection;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.Comparison;
import org.tallystick.api.Projection.Row;
import org.tallystick.api.Projection.RowPage;
import org.tallystick.api.Projection.Selection;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Reads one page with keyset pagination, so concurrent inserts and deletes do not shift it. Text is compared by its UTF-8
 * bytes, so results do not depend on the database's collation.
 */
final class SqlSelect {
    private static final int MAX_PAGE_BYTES = 1 << 20;
    private static final int MAX_QUERY_SECONDS = 5;

    /** The index of the sort column in a result. It may duplicate another column, so it cannot be looked up by name. */
    private static final int ORDER_COLUMN = 3;

    /** A cursor is the hex-encoded row key, followed by this separator and the sort value if there is one. */
    private static final String CURSOR_SEPARATOR = ":";

    private final SqlSession sql;
    private final SqlTable table;
    private final Selection selection;
    private final Optional<SqlSortKey> order;
    private final List<Object> parameters = new ArrayList<>();

    /** The filters on fields that have no column; they are applied to the rows that the database returns. */
    private final List<List<Condition>> withoutColumn = new ArrayList<>();

    /** A comparison on one field. A filter matches if the comparison holds for any field at its path. */
    private record Condition(SqlColumn field, Comparison comparison, Object value) {}

    SqlSelect(SqlSession sql, SqlTable table, Selection selection) {
        this.sql = sql;
        this.table = table;
        this.selection = selection;
        this.order = selection.order().map(path -> SqlSortKey.of(table, path));
    }

    /** Reads the page as of a block that is in the database. */
    RowPage read(long height, Hash block) throws SQLException {
        try (PreparedStatement select = sql.connection().prepareStatement(statement(height))) {
            select.setQueryTimeout(MAX_QUERY_SECONDS);
            select.setFetchSize(0); // fetch all rows: the PostgreSQL driver's timeout covers only the first fetch
            SqlSession.bind(select, parameters);
            try (ResultSet resultSet = select.executeQuery()) {
                return page(resultSet, height, block);
            } finally {
                select.setQueryTimeout(0); // H2 keeps it on the connection, which the application may reuse
            }
        }
    }

    /** Checks a selection as {@link #read} does, for a table that does not exist yet. */
    static void validate(SqlTable table, Selection selection) {
        selection.order().ifPresent(table::fieldsAt);
        selection.where().forEach(filter -> conditions(table, filter));
    }

    /** Selects one extra row, to detect whether another page follows. */
    String statement(long height) {
        String rows = table.name() + " where " + where(height) + " order by " + indexPrefix() + orderBy() + " limit "
                + (maxExamined() + 1);
        List<String> columns = new ArrayList<>(List.of("block_height"));
        order.ifPresent(key -> columns.addAll(key.columns()));
        if (table.log()) {
            columns.addAll(List.of("transaction_id", "block_time", "transaction_sender"));
        }
        return withValuesOfOnePage(columns, rows);
    }

    /**
     * The whole result is held on the node's heap, as are all rows being sorted with H2. So this sorts without the values, then
     * fetches only those that fit in a page. The remaining rows are returned without values.
     */
    private String withValuesOfOnePage(List<String> columns, String rows) {
        String carried = "row_key, " + String.join(", ", new LinkedHashSet<>(columns));
        String sorted = "select " + carried + ", octet_length(row_value) \"own bytes\" from " + rows;
        String summed = "select " + carried + ", sum(\"own bytes\") over (order by " + orderBy()
                + " rows unbounded preceding) - \"own bytes\" \"bytes before\" from (" + sorted + ") sorted";
        String value = "case when \"bytes before\" <= " + MAX_PAGE_BYTES + " then (select t.row_value from "
                + table.name() + " t where t.row_key = s.row_key) end";
        return "select row_key, " + value + " row_value, "
                + order.map(SqlSortKey::expression).orElse("block_height") + ", " + String.join(", ", columns)
                + " from (" + summed + ") s order by " + orderBy();
    }

    /** Builds the WHERE clause and its parameters, and collects the filters that must be applied in memory. */
    private String where(long height) {
        StringJoiner all = new StringJoiner(" and ");
        all.add(table.log() ? "block_height <= " + height : "true");
        for (Projection.Filter filter : selection.where()) {
            List<Condition> alternatives = conditions(table, filter);
            if (alternatives.stream().allMatch(this::hasColumn)) {
                StringJoiner any = new StringJoiner(" or ", "(", ")");
                alternatives.forEach(condition -> any.add(
                        expression(condition, table.columnOf(condition.field()).orElseThrow())));
                all.add(any.toString());
            } else {
                withoutColumn.add(alternatives);
            }
        }
        selection.after().ifPresent(cursor -> all.add(after(cursor)));
        return all.toString();
    }

    private boolean hasColumn(Condition condition) {
        return table.columnOf(condition.field()).isPresent();
    }

    /** The values for the placeholders of the {@link #statement}. */
    List<Object> parameters() {
        return parameters;
    }

    /**
     * H2 reads an index in order only if the query sorts by its first column too. Returns that column with a comma, if a filter
     * gives it a single value, so that sorting by it changes nothing.
     */
    private String indexPrefix() {
        String id = new SqlTable.Source(selection.contract().name(), selection.name()).id();
        List<String> sorted = new ArrayList<>(order.map(SqlSortKey::columns).orElse(List.of()));
        sorted.add("row_key");
        for (List<String> index : SqlIndexes.of(id, table)) {
            if (index.subList(1, index.size()).equals(sorted) && hasOneValue(index.get(0))) {
                return index.get(0) + (selection.descending() ? " desc, " : ", ");
            }
        }
        return "";
    }

    private boolean hasOneValue(String column) {
        return selection.where().stream()
                .filter(filter -> filter.comparison() == Comparison.EQ)
                .map(filter -> table.fieldsAt(filter.field()))
                .anyMatch(fields ->
                        fields.size() == 1 && table.columnOf(fields.get(0)).equals(Optional.of(column)));
    }

    /** Ties are broken by key. */
    private String orderBy() {
        String direction = selection.descending() ? " desc" : "";
        String byKey = "row_key" + direction;
        return order.map(key ->
                        bytewise(key.field(), key.expression()) + direction + nullOrder(key.field()) + ", " + byKey)
                .orElse(byKey);
    }

    /** Nulls sort highest, as in PostgreSQL's indexes. In H2's they sort lowest, so this clause makes it sort all rows. */
    private String nullOrder(SqlColumn field) {
        if (isAlwaysPresent(field)) {
            return "";
        }
        return selection.descending() ? " nulls first" : " nulls last";
    }

    /** Whether every row is known to have the field. A value's record is not, since an upgrade can have added the field. */
    private boolean isAlwaysPresent(SqlColumn field) {
        if (table.log() || table.decoder().isEmpty()) {
            return field.isAlwaysPresent();
        }
        ContractSchema.Table declared = table.decoder().get().table(selection.name());
        Map<String, FieldType> types = new HashMap<>(Map.of("key", declared.key(), "value", declared.value()));
        if (declared.key() instanceof RecordType record) {
            record.fields().forEach(part -> types.put("key." + part.name(), part.type()));
        }
        return field.isAlwaysPresent() || field.type().equals(types.get(field.path()));
    }

    private int maxExamined() {
        return withoutColumn.isEmpty() ? selection.limit() : Projection.MAX_ROWS;
    }

    /**
     * Returns one condition per field at the filter's path that can be compared with the value; throws if there is none. The
     * value need not fit each field's own type: an {@code int} is less than a large {@code long}.
     */
    private static List<Condition> conditions(SqlTable table, Projection.Filter filter) {
        List<SqlColumn> fields = table.fieldsAt(filter.field());
        Map<SqlColumn, Object> parsed = new LinkedHashMap<>();
        List<IllegalArgumentException> misfits = new ArrayList<>();
        for (SqlColumn field : fields) {
            try {
                parsed.put(field, field.parse(filter.value()));
            } catch (IllegalArgumentException e) {
                misfits.add(e);
            }
        }
        if (parsed.isEmpty()) {
            throw misfits.get(0);
        }
        List<Condition> conditions = new ArrayList<>();
        for (SqlColumn field : fields) {
            Optional.ofNullable(parsed.get(field))
                    .or(() -> parsed.keySet().stream()
                            .filter(field::isComparableWith)
                            .findFirst()
                            .map(parsed::get))
                    .ifPresent(value -> conditions.add(new Condition(field, filter.comparison(), value)));
        }
        return conditions;
    }

    /** Builds the SQL for a condition and adds its parameters. */
    private String expression(Condition condition, String column) {
        SqlColumn field = condition.field();
        String operator = switch (condition.comparison()) {
            case EQ -> " = ?";
            case NE -> " <> ?";
            case LT -> " < ?";
            case LE -> " <= ?";
            case GT -> " > ?";
            case GE -> " >= ?";
        };
        boolean isEquality = condition.comparison() == Comparison.EQ;
        if (sql.isPostgres() || !field.isText()) {
            parameters.add(condition.value());
            // so that the application's index can be used
            return (isEquality ? column : bytewise(field, column)) + operator;
        }
        // H2 may ignore case, so compare bytes. The preceding plain equality allows an index to be used.
        String forIndex = "";
        if (isEquality) {
            parameters.add(condition.value());
            forIndex = column + " = ? and ";
        }
        parameters.add(utf8(condition.value()));
        return forIndex + bytewise(field, column) + operator;
    }

    private String bytewise(SqlColumn field, String column) {
        if (!field.isText()) {
            return column;
        }
        return sql.isPostgres() ? column + " collate \"C\"" : "stringtoutf8(" + column + ")";
    }

    /** Builds the condition for rows after a cursor and adds its parameters. */
    private String after(String cursor) {
        String[] keyAndValue = cursor.split(CURSOR_SEPARATOR, 2);
        parameters.add(Bytes.fromHex(keyAndValue[0]).toArray());
        String laterKey = selection.descending() ? "row_key < ?" : "row_key > ?";
        if (order.isEmpty()) {
            return laterKey;
        }
        SqlSortKey key = order.get();
        return keyAndValue.length == 1
                ? afterAbsent(key.expression(), laterKey)
                : afterValue(key.field(), key.expression(), key.fromCursor(keyAndValue[1]), laterKey);
    }

    /** Matches the remaining null rows and, in descending order, all non-null rows. */
    private String afterAbsent(String column, String laterKey) {
        String orPresent = selection.descending() ? " or " + column + " is not null" : "";
        return "(" + laterKey + " and " + column + " is null" + orPresent + ")";
    }

    /** Matches rows with a later value, or the same value and a later key, plus null rows in ascending order. */
    private String afterValue(SqlColumn field, String column, Object last, String laterKey) {
        boolean descending = selection.descending();
        String laterValue = expression(new Condition(field, descending ? Comparison.LT : Comparison.GT, last), column);
        String noEarlierValue =
                expression(new Condition(field, descending ? Comparison.LE : Comparison.GE, last), column);
        boolean absentFollow = !descending && !isAlwaysPresent(field);
        String orAbsent = absentFollow ? " or " + column + " is null" : "";
        return "((" + laterKey + " or " + laterValue + ") and " + noEarlierValue + orAbsent + ")";
    }

    private RowPage page(ResultSet resultSet, long height, Hash block) throws SQLException {
        List<Row> rows = new ArrayList<>();
        String cursor = "";
        int bytes = 0;
        for (int examined = 0; resultSet.next(); examined++) {
            boolean isFull = rows.size() == selection.limit() || examined == maxExamined() || bytes > MAX_PAGE_BYTES;
            if (isFull) {
                return new RowPage(rows, height, block, Optional.of(cursor));
            }
            Row row = row(resultSet);
            cursor = cursorAfter(row, resultSet);
            bytes += row.value().size();
            if (withoutColumn.isEmpty() || passesRemainingFilters(row)) {
                rows.add(row);
            }
        }
        return new RowPage(rows, height, block, Optional.empty());
    }

    private String cursorAfter(Row row, ResultSet resultSet) throws SQLException {
        String value = order.isPresent() ? order.get().toCursor(resultSet, ORDER_COLUMN) : null;
        return value == null ? row.key().toHex() : row.key().toHex() + CURSOR_SEPARATOR + value;
    }

    private Row row(ResultSet resultSet) throws SQLException {
        Bytes key = Bytes.wrap(resultSet.getBytes("row_key"));
        Bytes value = Bytes.wrap(resultSet.getBytes("row_value"));
        long height = resultSet.getLong("block_height");
        if (!table.log()) {
            return new Row(key, value, height, Optional.empty(), Optional.empty(), Optional.empty());
        }
        return new Row(
                key,
                value,
                height,
                Optional.of(Hash.fromHex(resultSet.getString("transaction_id"))),
                Optional.of(
                        resultSet.getObject("block_time", OffsetDateTime.class).toInstant()),
                Optional.of(AccountId.fromHex(resultSet.getString("transaction_sender"))));
    }

    private boolean passesRemainingFilters(Row row) throws SQLException {
        try {
            Map<String, Object> values =
                    table.decode(new SqlTable.Source(selection.contract().name(), selection.name()), row);
            return withoutColumn.stream().allMatch(alternatives -> anyHolds(alternatives, values));
        } catch (MalformedException e) {
            throw new SQLException("a row of " + table.name() + " does not fit its schema", SqlSession.MISMATCH, e);
        }
    }

    private static boolean anyHolds(List<Condition> alternatives, Map<String, Object> values) {
        return alternatives.stream()
                .anyMatch(condition ->
                        holds(condition, values.get(condition.field().id())));
    }

    private static boolean holds(Condition condition, Object value) {
        if (value == null) {
            return false;
        }
        int sign = compare(value, condition.value());
        return switch (condition.comparison()) {
            case EQ -> sign == 0;
            case NE -> sign != 0;
            case LT -> sign < 0;
            case LE -> sign <= 0;
            case GT -> sign > 0;
            case GE -> sign >= 0;
        };
    }

    private static int compare(Object left, Object right) {
        if (left instanceof Number) {
            return new BigDecimal(left.toString()).compareTo(new BigDecimal(right.toString()));
        } else if (left instanceof byte[] bytes) {
            return Arrays.compareUnsigned(bytes, (byte[]) right);
        }
        return Arrays.compareUnsigned(utf8(left), utf8(right)); // also correct for booleans
    }

    private static byte[] utf8(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
