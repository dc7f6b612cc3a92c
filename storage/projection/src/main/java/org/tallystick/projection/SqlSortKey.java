package org.tallystick.projection;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.schema.FieldType;

/**
 * The value by which rows are sorted. Records that declare a field with different types store it in different columns, of which
 * each row fills at most one.
 *
 * @param field determines how values are compared and written in a cursor
 * @param columns the names of the columns
 * @param isTruncated whether only the start of a text counts, because its field declares no limit
 */
record SqlSortKey(SqlColumn field, List<String> columns, boolean isTruncated) {
    private static final int MAX_BYTES = 1_100; // the value becomes part of a URL
    private static final int TRUNCATED_CHARACTERS = 256;
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,20}(\\.[0-9]{1,18})?");

    /**
     * Resolves a sort path.
     *
     * @throws IllegalArgumentException if rows cannot be sorted by it
     */
    static SqlSortKey of(SqlTable table, String path) {
        List<SqlColumn> fields = table.fieldsAt(path);
        SqlColumn first = fields.get(0);
        for (SqlColumn field : fields) {
            if ((field.maxSize() > MAX_BYTES && !needsTruncation(field))
                    || field.type().isCollection()) {
                throw new IllegalArgumentException(
                        "rows are ordered only by fields of at most " + MAX_BYTES + " bytes that are not lists");
            } else if (table.columnOf(field).isEmpty()) {
                throw new IllegalArgumentException("rows cannot be ordered by " + path + ", which has no column");
            } else if (!field.isComparableWith(first)) {
                throw new IllegalArgumentException(
                        "rows cannot be ordered by " + path + ": its records give it the types " + first.type()
                                + " and " + field.type() + ", which cannot be compared");
            }
        }
        List<String> columns = fields.stream()
                .flatMap(field -> table.columnOf(field).stream())
                .distinct()
                .toList();
        SqlColumn text = new SqlColumn(path, new FieldType.Text(MAX_BYTES));
        return new SqlSortKey(
                columns.size() > 1 && first.isComparableWith(text) ? text : first,
                columns,
                fields.stream().anyMatch(SqlSortKey::needsTruncation));
    }

    private static boolean needsTruncation(SqlColumn field) {
        return field.type() instanceof FieldType.Text text && text.hasDefaultLimit() && field.maxSize() > MAX_BYTES;
    }

    /** Returns the SQL expression for a row's value. */
    String expression() {
        String value = columns.size() == 1 ? columns.get(0) : "coalesce(" + String.join(", ", columns) + ")";
        return isTruncated ? "left(" + value + ", " + TRUNCATED_CHARACTERS + ")" : value;
    }

    /** Encodes the value for a cursor; null if it is NULL. H2 can truncate within a surrogate pair, and then sorts it as "?". */
    String toCursor(ResultSet row, int index) throws SQLException {
        String value = field.toCursor(row, index);
        return isTruncated && value != null
                ? new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8)
                : value;
    }

    /** Parses the value in a cursor, which may come from any of the columns. */
    Object fromCursor(String text) {
        boolean isMixedNumber =
                columns.size() > 1 && !field.isText() && NUMBER.matcher(text).matches();
        return isMixedNumber ? new BigDecimal(text) : field.fromCursor(text);
    }
}
