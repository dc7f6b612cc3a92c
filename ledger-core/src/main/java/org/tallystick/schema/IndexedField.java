package org.tallystick.schema;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.support.Experimental;

/**
 * A field by which an index sorts a table's entries.
 *
 * @param isOfKey whether the field is in the key rather than the value
 * @param names the path to the field from the key or value
 * @param type the field type; never optional
 */
@Experimental
public record IndexedField(boolean isOfKey, List<String> names, FieldType type) {
    /**
     * Finds a path such as {@code value.terms.until} in a table.
     *
     * @throws IllegalArgumentException when the table has no such field, or its type differs between records
     */
    public static IndexedField of(ContractSchema.Table table, String path) {
        List<String> steps = List.of(path.split("\\.", -1));
        boolean isOfKey = steps.get(0).equals("key");
        List<String> names = steps.subList(1, steps.size());
        List<FieldType> types = isOfKey || steps.get(0).equals("value")
                ? typesAt(isOfKey ? table.key() : table.value(), names)
                        .distinct()
                        .toList()
                : List.of();
        if (types.isEmpty()) {
            List<String> possible = Stream.concat(paths("key", table.key()), paths("value", table.value()))
                    .distinct()
                    .limit(RecordType.MAX_FIELDS)
                    .toList();
            throw new IllegalArgumentException(
                    "table " + table.name() + " has no field " + path + " for an index; it has " + possible);
        } else if (types.size() > 1) {
            throw new IllegalArgumentException("the records of table " + table.name() + " give " + path
                    + " different types or limits; an index needs one");
        }
        return new IndexedField(isOfKey, names, types.get(0));
    }

    private static Stream<FieldType> typesAt(FieldType type, List<String> names) {
        if (type instanceof FieldType.Maybe maybe) {
            return typesAt(maybe.of(), names);
        } else if (names.isEmpty()) {
            return Stream.of(type);
        }
        return fieldsOf(type)
                .filter(field -> field.name().equals(names.get(0)))
                .flatMap(field -> typesAt(field.type(), names.subList(1, names.size())));
    }

    private static Stream<String> paths(String path, FieldType type) {
        List<RecordType.Field> fields = fieldsOf(type).toList();
        return fields.isEmpty()
                ? Stream.of(path)
                : fields.stream().flatMap(field -> paths(path + "." + field.name(), field.type()));
    }

    /** Returns the fields of every record that the type can hold. */
    private static Stream<RecordType.Field> fieldsOf(FieldType type) {
        if (type instanceof FieldType.Maybe maybe) {
            return fieldsOf(maybe.of());
        } else if (type instanceof FieldType.Variant variant) {
            return variant.options().stream().flatMap(IndexedField::fieldsOf);
        }
        return type instanceof RecordType record ? record.fields().stream() : Stream.empty();
    }

    /**
     * Returns the field's value, or empty if it is an absent {@code Optional} or the record lacks the field.
     *
     * @param keyOrValue the key or value with records as {@link RecordValue}
     */
    public Optional<Object> valueIn(Object keyOrValue) {
        Optional<Object> found = present(keyOrValue);
        for (String name : names) {
            found = found.flatMap(
                    value -> value instanceof RecordValue record ? field(record, name) : Optional.empty());
        }
        return found;
    }

    private static Optional<Object> field(RecordValue record, String name) {
        for (int i = 0; i < record.values().size(); i++) {
            if (record.type().fields().get(i).name().equals(name)) {
                return present(record.values().get(i));
            }
        }
        return Optional.empty();
    }

    private static Optional<Object> present(Object value) {
        return value instanceof Optional<?> maybe ? maybe.flatMap(IndexedField::present) : Optional.ofNullable(value);
    }
}
