package org.tallystick.schema;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.support.Experimental;

/**
 * A record type: named fields in a fixed order.
 *
 * @param name unique within the contract, such as {@code Write}; generic records include their type arguments, as in
 *     {@code Signed<Pay>}
 * @param fields at most {@link #MAX_FIELDS}
 */
@Experimental
public record RecordType(String name, List<Field> fields) implements FieldType {
    /** The cap on {@link #maxSize()}, which prevents overflow with nested lists. */
    static final long SIZE_CEILING = 1L << 40;

    /** The maximum number of fields in a record. */
    public static final int MAX_FIELDS = 64;

    /** The maximum name length in characters. */
    public static final int MAX_NAME = 64;

    /** An added field that is present has a record number, a position and a length in place of its presence flag. */
    private static final int ADDED_FIELD_OVERHEAD = 8;

    private static final Pattern FIELD_NAME = Pattern.compile("[a-z][A-Za-z0-9]{0,63}");
    private static final Pattern RECORD_NAME = Pattern.compile("[A-Z][A-Za-z0-9<>,]{0,63}");

    /**
     * A field.
     *
     * @param name of ASCII letters and digits, a lower-case letter first
     * @param type the type
     * @param published whether users are warned that their input is permanently public
     * @param unit of a number, such as {@code km}, or empty
     * @param added whether the record gained this field after its first release. It is then optional, and takes no bytes when
     *     it is empty
     */
    public record Field(String name, FieldType type, boolean published, Optional<String> unit, boolean added) {
        /** A field that the record has had from its first release. */
        public Field(String name, FieldType type, boolean published, Optional<String> unit) {
            this(name, type, published, unit, false);
        }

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

    /** Checks names and number of fields, and that no field is a record that {@linkplain #takesNoBytes takes no bytes}. */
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
            // Nested empty records would let one byte decode to any number of records.
            if (field.type() instanceof RecordType record && record.takesNoBytes()) {
                throw new IllegalArgumentException(name + "." + field.name() + " holds nothing, as " + record.name()
                        + " takes no bytes; remove the field");
            }
        }
        requireAddedFieldsLast(name, fields);
    }

    private static void requireAddedFieldsLast(String record, List<Field> fields) {
        boolean followsAdded = false;
        for (Field field : fields) {
            if (field.added() && !(field.type() instanceof Maybe)) {
                throw new IllegalArgumentException(record + "." + field.name()
                        + " is @Added, so its type must be Optional<…>: older values do not have it");
            } else if (followsAdded && !field.added()) {
                throw new IllegalArgumentException(
                        record + "." + field.name() + " follows an @Added field; put new fields at the end of " + record
                                + ", each as @Added Optional<…>");
            }
            followsAdded = field.added();
        }
    }

    @Override
    public long maxSize() {
        return Math.min(
                SIZE_CEILING,
                fields.stream()
                        .mapToLong(field -> field.type().maxSize() + (field.added() ? ADDED_FIELD_OVERHEAD : 0))
                        .sum());
    }

    @Override
    public List<FieldType> parts() {
        return fields.stream().map(Field::type).toList();
    }

    @Override
    public boolean hasAddedFields() {
        return fields.stream().anyMatch(field -> field.added() || field.type().hasAddedFields());
    }

    @Override
    public boolean takesNoBytes() {
        return fields.stream().allMatch(field -> field.added() || field.type() == Basic.NOTHING);
    }
}
