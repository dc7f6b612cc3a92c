package org.tallystick.schema;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A record type: named fields in a fixed order.
 *
 * @param name unique within the contract, such as {@code Write}; generic records include their type arguments, as in
 *     {@code Signed<Pay>}
 * @param fields at most {@link #MAX_FIELDS}
 */
public record RecordType(String name, List<Field> fields) implements FieldType {
    /** The cap on {@link #maxSize()}, which prevents overflow with nested lists. */
    static final long SIZE_CEILING = 1L << 40;

    /** The maximum number of fields in a record. */
    public static final int MAX_FIELDS = 64;

    /** The maximum name length in characters. */
    public static final int MAX_NAME = 64;

    private static final Pattern FIELD_NAME = Pattern.compile("[a-z][A-Za-z0-9]{0,63}");
    private static final Pattern RECORD_NAME = Pattern.compile("[A-Z][A-Za-z0-9<>,]{0,63}");

    /**
     * A field.
     *
     * @param name of ASCII letters and digits, a lower-case letter first
     * @param type the type
     * @param published whether users are warned that their input is permanently public
     * @param unit of a number, such as {@code km}, or empty
     */
    public record Field(String name, FieldType type, boolean published, Optional<String> unit) {
        /** Checks the name. */
        public Field {
            Objects.requireNonNull(type, "type");
            Objects.requireNonNull(unit, "unit");
            if (!FIELD_NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "a field's name is a-z, then at most 63 ASCII letters and digits, not " + name);
            }
        }
    }

    /** Checks names and number of fields. */
    public RecordType {
        fields = List.copyOf(fields);
        if (!RECORD_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a record's name is A-Z, then ASCII letters and digits, in all at most "
                    + MAX_NAME + ", not " + name);
        }
        if (fields.size() > MAX_FIELDS) {
            throw new IllegalArgumentException(
                    "record " + name + " has " + fields.size() + " fields, at most " + MAX_FIELDS);
        }
        Set<String> names = new HashSet<>();
        for (Field field : fields) {
            if (!names.add(field.name())) {
                throw new IllegalArgumentException("record " + name + " has two fields " + field.name());
            }
        }
    }

    @Override
    public long maxSize() {
        return Math.min(
                SIZE_CEILING,
                fields.stream().mapToLong(field -> field.type().maxSize()).sum());
    }
}
