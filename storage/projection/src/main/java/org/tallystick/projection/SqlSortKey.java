package org.tallystick.projection;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.schema.FieldType;

/**
 * The value by which rows are sorted. Records that declare a field with different types store it in different columns, of which
 * each row fills at most one.
 *
 * @param field determines how values are compared and written in a cursor
 * @param columns the names of the columns
 */
record SqlSortKey(SqlColumn field, List<String> columns) {
    private static final int MAX_BYTES = 1_100; // the value becomes part of a URL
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
            if (field.maxSize() > MAX_BYTES || field.type() instanceof FieldType.Sequence) {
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
        return new SqlSortKey(columns.size() > 1 && first.isComparableWith(text) ? text : first, columns);
    }

    /** Returns the SQL expression for a row's value. */
    String expression() {
        return columns.size() == 1 ? columns.get(0) : "coalesce(" + String.join(", ", columns) + ")";
    }

    /** Parses the value in a cursor, which may come from any of the columns. */
    Object fromCursor(String text) {
        boolean isMixedNumber =
                columns.size() > 1 && !field.isText() && NUMBER.matcher(text).matches();
        return isMixedNumber ? new BigDecimal(text) : field.fromCursor(text);
    }
}
