package org.tallystick.schema;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.support.Experimental;

/** The type of a value in a contract's records. {@code ledger-core/docs/reference/formats.md} specifies the encoding of each. */
@Experimental
public sealed interface FieldType
        permits FieldType.Basic,
                FieldType.Text,
                FieldType.Data,
                FieldType.Maybe,
                FieldType.Sequence,
                FieldType.SetOf,
                FieldType.MapOf,
                FieldType.Choice,
                FieldType.Variant,
                RecordType {
    /** The default and highest limit on the bytes in a text or data value, and on the items in a list, set or map. */
    int MAX_LENGTH = 65_535;

    /** Returns the maximum encoded size in bytes, capped at 2⁴⁰. */
    long maxSize();

    /** Returns the types that this one directly contains, in the order of their encoding; none for a scalar. */
    default List<FieldType> parts() {
        return List.of();
    }

    /** Returns whether the type is a list, a set or a map. */
    default boolean isCollection() {
        return this instanceof Sequence || this instanceof SetOf || this instanceof MapOf;
    }

    /** Returns whether the type is or contains a text, data value or collection whose limit is {@link #MAX_LENGTH}. */
    default boolean hasDefaultLimit() {
        return parts().stream().anyMatch(FieldType::hasDefaultLimit);
    }

    /** Returns whether the type is or contains a record with an {@linkplain RecordType.Field#added added} field. */
    default boolean hasAddedFields() {
        return parts().stream().anyMatch(FieldType::hasAddedFields);
    }

    /** Returns whether a value takes no bytes, apart from its added fields. */
    default boolean takesNoBytes() {
        return maxSize() == 0;
    }

    /** Types without parameters. */
    enum Basic implements FieldType {
        /** No value: the result type of a void call. */
        NOTHING(0),
        /** A 64-bit integer. */
        LONG(8),
        /** A 32-bit integer. */
        INT(4),
        /** True or false. */
        BOOLEAN(1),
        /** An {@link Amount}. */
        AMOUNT(8),
        /** An instant with millisecond precision. */
        INSTANT(8),
        /** 32 bytes. */
        HASH(32),
        /** The id of an account. */
        ACCOUNT(32),
        /** A public key. */
        KEY(33),
        /** A public key and its signature. */
        SIGNATURE(97),
        /** A {@link LocalDate} in the years 1 to 9999. */
        DATE(4),
        /** A {@link YearMonth} in the years 1 to 9999. */
        MONTH(4),
        /** A {@link Duration} with millisecond precision; may be negative. */
        DURATION(8),
        /** A {@link Decimal}. */
        DECIMAL(16),
        /** A {@link java.util.UUID}. */
        UUID(16);

        private static final Map<Class<?>, Basic> BY_CLASS = Map.ofEntries(
                Map.entry(Void.class, NOTHING),
                Map.entry(long.class, LONG),
                Map.entry(Long.class, LONG),
                Map.entry(int.class, INT),
                Map.entry(Integer.class, INT),
                Map.entry(boolean.class, BOOLEAN),
                Map.entry(Boolean.class, BOOLEAN),
                Map.entry(Amount.class, AMOUNT),
                Map.entry(Instant.class, INSTANT),
                Map.entry(LocalDate.class, DATE),
                Map.entry(YearMonth.class, MONTH),
                Map.entry(Duration.class, DURATION),
                Map.entry(Decimal.class, DECIMAL),
                Map.entry(java.util.UUID.class, UUID),
                Map.entry(Hash.class, HASH),
                Map.entry(AccountId.class, ACCOUNT),
                Map.entry(PublicKey.class, KEY),
                Map.entry(TransactionSignature.class, SIGNATURE));

        private final int size;

        Basic(int size) {
            this.size = size;
        }

        /** Returns the type that a Java class has in a schema; empty if it is not a basic type. */
        public static Optional<Basic> of(Class<?> javaType) {
            return Optional.ofNullable(BY_CLASS.get(javaType));
        }

        @Override
        public long maxSize() {
            return size;
        }

        /** Returns the type's name as used in schemas. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Unicode text without the character U+0000. */
    record Text(int maxBytes) implements FieldType {
        /** Checks the bounds. */
        public Text {
            requireLength(maxBytes);
        }

        @Override
        public long maxSize() {
            return maxBytes + 1L; // zero terminator
        }

        @Override
        public boolean hasDefaultLimit() {
            return maxBytes == MAX_LENGTH;
        }
    }

    /** At most {@code maxBytes} arbitrary bytes; the limit is from 1 to {@link #MAX_LENGTH}. */
    record Data(int maxBytes) implements FieldType {
        /** Checks the bounds. */
        public Data {
            requireLength(maxBytes);
        }

        @Override
        public long maxSize() {
            return maxBytes + 2L; // length prefix
        }

        @Override
        public boolean hasDefaultLimit() {
            return maxBytes == MAX_LENGTH;
        }
    }

    /** An optional value. */
    record Maybe(FieldType of) implements FieldType {
        /** Rejects null. */
        public Maybe {
            Objects.requireNonNull(of, "of");
        }

        @Override
        public long maxSize() {
            return of.maxSize() + 1; // presence flag
        }

        @Override
        public List<FieldType> parts() {
            return List.of(of);
        }
    }

    /** A list of at most {@code maxItems} values of one type; the limit is from 1 to {@link #MAX_LENGTH}. */
    record Sequence(FieldType of, int maxItems) implements FieldType {
        /** Checks the bounds. */
        public Sequence {
            requireLength(maxItems);
            requireBytes(of, "the items of a list");
        }

        @Override
        public long maxSize() {
            return collectionSize(maxItems, of.maxSize());
        }

        @Override
        public List<FieldType> parts() {
            return List.of(of);
        }

        @Override
        public boolean hasDefaultLimit() {
            return maxItems == MAX_LENGTH || of.hasDefaultLimit();
        }
    }

    /** A set of at most {@code maxItems} values of one type, ordered by their encodings. */
    record SetOf(FieldType of, int maxItems) implements FieldType {
        /** Checks the bounds. */
        public SetOf {
            requireLength(maxItems);
            requireBytes(of, "the items of a set");
        }

        @Override
        public long maxSize() {
            return collectionSize(maxItems, of.maxSize());
        }

        @Override
        public List<FieldType> parts() {
            return List.of(of);
        }

        @Override
        public boolean hasDefaultLimit() {
            return maxItems == MAX_LENGTH || of.hasDefaultLimit();
        }
    }

    /** A map of at most {@code maxItems} entries, ordered by the encodings of their keys. */
    record MapOf(FieldType key, FieldType value, int maxItems) implements FieldType {
        /** Checks the bounds. */
        public MapOf {
            requireLength(maxItems);
            requireBytes(key, "the keys of a map");
            requireBytes(value, "the values of a map");
        }

        /** Returns whether the keys are scalars. In JSON, the map is then an object rather than a list of entries. */
        public boolean hasScalarKeys() {
            return key.parts().isEmpty();
        }

        @Override
        public long maxSize() {
            return collectionSize(maxItems, key.maxSize() + value.maxSize());
        }

        @Override
        public List<FieldType> parts() {
            return List.of(key, value);
        }

        @Override
        public boolean hasDefaultLimit() {
            return maxItems == MAX_LENGTH || key.hasDefaultLimit() || value.hasDefaultLimit();
        }
    }

    /** An enum of 1 to 255 names. A later version of the contract may add names at the end. */
    record Choice(String name, List<String> values) implements FieldType {
        private static final Pattern NAME = Pattern.compile("[A-Z][A-Za-z0-9_]{0,63}");
        private static final Pattern VALUE = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,63}");

        /** Checks the names and the number of values. */
        public Choice {
            values = List.copyOf(values);
            if (!NAME.matcher(name).matches()) { // otherwise it could be mistaken for a basic type
                throw new IllegalArgumentException(
                        "an enum's name is A-Z, then at most 63 ASCII letters, digits and _, not " + name);
            }
            if (!values.stream().allMatch(VALUE.asMatchPredicate())) {
                throw new IllegalArgumentException(
                        "the values of an enum have ASCII letters, digits and _, not " + values);
            }
            if (values.isEmpty() || values.size() > 255) {
                throw new IllegalArgumentException("enum " + name + " has 1 to 255 values, not " + values.size());
            }
        }

        @Override
        public long maxSize() {
            return 1;
        }
    }

    /**
     * A tagged union of records, such as a sealed interface. The record name is encoded before the fields, so later contract
     * versions may add records.
     */
    record Variant(List<RecordType> options) implements FieldType {
        /** Copies the list. */
        public Variant {
            options = List.copyOf(options);
        }

        @Override
        public long maxSize() {
            return options.stream()
                    .mapToLong(option -> option.name().length() + 1 + option.maxSize())
                    .max()
                    .orElse(0);
        }

        @Override
        public List<FieldType> parts() {
            return List.copyOf(options);
        }
    }

    private static long collectionSize(int maxItems, long itemSize) {
        return Math.min(RecordType.SIZE_CEILING, 2 + maxItems * itemSize); // length prefix
    }

    /** A few bytes could otherwise decode to any number of items. */
    private static void requireBytes(FieldType type, String what) {
        if (type.takesNoBytes()) {
            throw new IllegalArgumentException(what + " have at least one field");
        }
    }

    private static void requireLength(int max) {
        if (max < 1 || max > MAX_LENGTH) {
            throw new IllegalArgumentException("a length limit is from 1 to " + MAX_LENGTH + ", not " + max);
        }
    }
}
