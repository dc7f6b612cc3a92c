package org.tallystick.projection;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.tallystick.schema.FieldType;

/**
 * Reads one page. It continues after the last row's values, so rows that come or go meanwhile shift nothing. Text is compared by
 * its bytes in UTF-8, so every database gives the same answer, whatever its collation.
 */
final class SqlSelect {
    private static final int MAX_PAGE_BYTES = 1 << 20;
    private static final int MAX_QUERY_SECONDS = 5;
    private static final int MAX_ORDERED_BYTES = 1_100; // the value becomes part of an address
    private static final int FETCH_SIZE = 100;

    private final SqlSession sql;
    private final SqlTable table;
    private final Selection wanted;
    private final Optional<SqlColumn> order;
    private final List<Object> parameters = new ArrayList<>();

    /** The filters on fields that have no column; they are applied to the rows that the database returns. */
    private final List<List<Condition>> withoutColumn = new ArrayList<>();

    /** A comparison with one field. A filter holds if that with any field of its path does. */
    private record Condition(SqlColumn field, Comparison comparison, Object value) {}

    SqlSelect(SqlSession sql, SqlTable table, Selection wanted) {
        this.sql = sql;
        this.table = table;
        this.wanted = wanted;
        this.order = wanted.order().map(this::orderedField);
    }

    private SqlColumn orderedField(String path) {
        List<SqlColumn> fields = table.fieldsAt(path);
        for (SqlColumn field : fields) {
            if (field.maxSize() > MAX_ORDERED_BYTES || field.type() instanceof FieldType.Sequence) {
                throw new IllegalArgumentException(
                        "rows are ordered only by fields of at most " + MAX_ORDERED_BYTES + " bytes that are no lists");
            } else if (table.columnOf(field).isEmpty()) {
                throw new IllegalArgumentException("rows cannot be ordered by " + path + ", which has no column");
            }
        }
        return fields.get(0);
    }

    /** The page, as of a block that the database has. */
    RowPage read(long height, Hash block) throws SQLException {
        try (PreparedStatement select = sql.connection().prepareStatement(statement(height))) {
            select.setQueryTimeout(MAX_QUERY_SECONDS);
            select.setFetchSize(FETCH_SIZE);
            SqlSession.bind(select, parameters);
            try (ResultSet found = select.executeQuery()) {
                return page(found, height, block);
            } finally {
                select.setQueryTimeout(0); // H2 keeps it for the connection, which may be the host's next
            }
        }
    }

    private String statement(long height) {
        StringJoiner where = new StringJoiner(" and ");
        where.add(table.log() ? "block_height <= " + height : "true");
        for (Projection.Filter filter : wanted.where()) {
            List<Condition> alternatives = conditions(filter);
            if (alternatives.stream()
                    .allMatch(test -> table.columnOf(test.field()).isPresent())) {
                StringJoiner any = new StringJoiner(" or ", "(", ")");
                alternatives.forEach(condition -> any.add(expression(condition)));
                where.add(any.toString());
            } else {
                withoutColumn.add(alternatives);
            }
        }
        wanted.after().ifPresent(cursor -> where.add(after(cursor)));
        // Absent values count as the greatest, as in the indexes of PostgreSQL.
        String byField = order.map(
                        field -> bytewise(field) + (wanted.descending() ? " desc nulls first, " : " nulls last, "))
                .orElse("");
        return "select row_key, row_value, block_height, "
                + order.map(this::column).orElse("0")
                + (table.log() ? ", transaction_id, block_time, transaction_sender" : "") + " from " + table.name()
                + " where " + where + " order by " + byField + "row_key" + (wanted.descending() ? " desc" : "")
                + " limit " + (maxExamined() + 1);
    }

    private int maxExamined() {
        return withoutColumn.isEmpty() ? wanted.limit() : Projection.MAX_ROWS;
    }

    private List<Condition> conditions(Projection.Filter filter) {
        List<Condition> conditions = new ArrayList<>();
        List<IllegalArgumentException> misfits = new ArrayList<>();
        for (SqlColumn field : table.fieldsAt(filter.field())) {
            try {
                conditions.add(new Condition(field, filter.comparison(), field.parse(filter.value())));
            } catch (IllegalArgumentException e) {
                misfits.add(e);
            }
        }
        if (conditions.isEmpty()) {
            throw misfits.get(0);
        }
        return conditions;
    }

    /** The SQL of a condition; adds its parameters. */
    private String expression(Condition condition) {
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
            return (isEquality ? column(field) : bytewise(field)) + operator; // so that the host's index can serve
        }
        if (isEquality) {
            parameters.add(condition.value());
        }
        parameters.add(utf8(condition.value()));
        return (isEquality ? column(field) + " = ? and " : "") + bytewise(field) + operator;
    }

    private String column(SqlColumn field) {
        return table.columnOf(field).orElseThrow();
    }

    private String bytewise(SqlColumn field) {
        if (!field.isText()) {
            return column(field);
        }
        return sql.isPostgres() ? column(field) + " collate \"C\"" : "stringtoutf8(" + column(field) + ")";
    }

    /** The condition on the rows after a cursor: a key, and the value of the ordering field unless that is absent. */
    private String after(String cursor) {
        String[] parts = cursor.split(":", 2);
        boolean descending = wanted.descending();
        parameters.add(Bytes.fromHex(parts[0]).toArray());
        String laterKey = descending ? "row_key < ?" : "row_key > ?";
        if (order.isEmpty()) {
            return laterKey;
        }
        SqlColumn field = order.get();
        if (parts.length == 1) {
            return "(" + laterKey + " and " + column(field) + " is null"
                    + (descending ? " or " + column(field) + " is not null)" : ")");
        }
        Object last = field.fromCursor(parts[1]);
        String laterValue = expression(new Condition(field, descending ? Comparison.LT : Comparison.GT, last));
        String noEarlierValue = expression(new Condition(field, descending ? Comparison.LE : Comparison.GE, last));
        boolean absentFollow = !descending && !field.equals(SqlColumn.TIME);
        return "((" + laterKey + " or " + laterValue + ") and " + noEarlierValue
                + (absentFollow ? " or " + column(field) + " is null)" : ")");
    }

    private RowPage page(ResultSet found, long height, Hash block) throws SQLException {
        List<Row> rows = new ArrayList<>();
        String cursor = "";
        int bytes = 0;
        for (int examined = 0; found.next(); examined++) {
            if (rows.size() == wanted.limit() || examined == maxExamined() || bytes > MAX_PAGE_BYTES) {
                return new RowPage(rows, height, block, Optional.of(cursor));
            }
            Row row = row(found);
            String last = order.isPresent() ? order.get().toCursor(found, 4) : null;
            cursor = row.key().toHex() + (last == null ? "" : ":" + last);
            bytes += row.value().size();
            if (withoutColumn.isEmpty() || passesRemainingFilters(row)) {
                rows.add(row);
            }
        }
        return new RowPage(rows, height, block, Optional.empty());
    }

    private Row row(ResultSet found) throws SQLException {
        boolean log = table.log();
        return new Row(
                Bytes.wrap(found.getBytes(1)),
                Bytes.wrap(found.getBytes(2)),
                found.getLong(3),
                Optional.ofNullable(log ? Hash.fromHex(found.getString(5)) : null),
                Optional.ofNullable(
                        log ? found.getObject(6, OffsetDateTime.class).toInstant() : null),
                Optional.ofNullable(log ? AccountId.fromHex(found.getString(7)) : null));
    }

    private boolean passesRemainingFilters(Row row) throws SQLException {
        try {
            Map<String, Object> values =
                    table.decode(new SqlTable.Source(wanted.contract().name(), wanted.name()), row);
            return withoutColumn.stream()
                    .allMatch(alternatives -> alternatives.stream()
                            .anyMatch(
                                    test -> holds(test, values.get(test.field().id()))));
        } catch (MalformedException e) {
            throw new SQLException("a row of " + table.name() + " does not fit its schema", SqlSession.MISMATCH, e);
        }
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
        return Arrays.compareUnsigned(utf8(left), utf8(right)); // also right for false and true
    }

    private static byte[] utf8(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
