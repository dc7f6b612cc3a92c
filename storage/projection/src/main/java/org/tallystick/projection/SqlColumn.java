package org.tallystick.projection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codec.JsonText;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.ValueJson;

/**
 * A field of a table or event, as a column. Nested records are flattened; a list is one column of JSON.
 *
 * @param path such as {@code key.holder.role}
 * @param type neither a record nor optional
 */
record SqlColumn(String path, FieldType type) {
    private static final FieldType TEXT = new FieldType.Text(FieldType.MAX_LENGTH);

    /** The columns of all values that a type can have; records of a variant may name the same one. */
    static Stream<SqlColumn> of(String path, FieldType type) {
        if (type instanceof FieldType.Maybe maybe) {
            return of(path, maybe.of());
        } else if (type instanceof RecordType record) {
            return record.fields().stream().flatMap(field -> of(path + "." + field.name(), field.type()));
        } else if (type instanceof FieldType.Variant variant) {
            return Stream.concat(
                    Stream.of(new SqlColumn(path + "." + ValueJson.TYPE, TEXT)),
                    variant.options().stream().flatMap(option -> of(path, option)));
        }
        return type == FieldType.Basic.NOTHING ? Stream.empty() : Stream.of(new SqlColumn(path, type));
    }

    /** Puts the parts of one value into a row, under the ids of their columns. */
    static void flatten(String path, FieldType type, Object value, Map<String, Object> row) {
        if (type instanceof FieldType.Maybe maybe) {
            ((Optional<?>) value).ifPresent(present -> flatten(path, maybe.of(), present, row));
        } else if (value instanceof RecordValue record) {
            if (type instanceof FieldType.Variant) {
                flatten(path + "." + ValueJson.TYPE, TEXT, record.type().name(), row);
            }
            for (int i = 0; i < record.values().size(); i++) {
                RecordType.Field field = record.type().fields().get(i);
                flatten(path + "." + field.name(), field.type(), record.values().get(i), row);
            }
        } else if (value != null) {
            row.put(
                    new SqlColumn(path, type).id(),
                    value instanceof List ? JsonText.compact(ValueJson.write(type, value)) : jdbc(value));
        }
    }

    /** The value for JDBC. A time beyond what databases hold would stop the projection, so it becomes the nearest. */
    static Object jdbc(Object value) {
        if (value instanceof Instant time) {
            Instant held = time.isBefore(ValueJson.MIN_DATE) ? ValueJson.MIN_DATE : time;
            return (held.isAfter(ValueJson.MAX_DATE) ? ValueJson.MAX_DATE : held).atOffset(ZoneOffset.UTC);
        } else if (value instanceof Amount amount) {
            return amount.units();
        } else if (value instanceof Bytes bytes) {
            return bytes.toArray();
        }
        return value instanceof Long ? value : ValueJson.scalar(value);
    }

    /** Stays the same in all versions of a contract. */
    String id() {
        return path + " " + sqlType();
    }

    String sqlType() {
        if (!(type instanceof FieldType.Basic basic)) {
            return type instanceof FieldType.Data ? "bytea" : "varchar";
        }
        return switch (basic) {
            case LONG, AMOUNT -> "bigint";
            case INT -> "integer";
            case BOOLEAN -> "boolean";
            case INSTANT -> "timestamp with time zone";
            case HASH, ACCOUNT -> "varchar(64)";
            default -> "varchar";
        };
    }

    /** The parts of keys are looked up, as are accounts and the time of an event. */
    boolean isIndexed() {
        return path.startsWith("key")
                || path.equals("time")
                || (type == FieldType.Basic.ACCOUNT && !path.equals("sender"));
    }

    /** The name that the column should have, if it is free. */
    String wish() {
        return switch (path) {
            case "height", "time" -> "block_" + path;
            case "transaction" -> "transaction_id";
            case "sender" -> "transaction_sender";
            case "key", "value" ->
                type instanceof FieldType.Basic basic
                                && List.of("account", "amount").contains(basic.toString())
                        ? basic.toString()
                        : path.replace("key", "id");
            default -> path.substring(path.indexOf('.') + 1).replace(ValueJson.TYPE, "record_type");
        };
    }

    /** The column of a result as {@link ValueJson#parse} reads it; null when it has no value. */
    String text(ResultSet row, int index) throws SQLException {
        Object value =
                type == FieldType.Basic.INSTANT ? row.getObject(index, OffsetDateTime.class) : row.getObject(index);
        if (value instanceof OffsetDateTime time) {
            return time.toInstant().toString();
        }
        return value instanceof byte[] bytes ? Bytes.wrap(bytes).toHex() : Objects.toString(value, null);
    }
}
