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

/** The type of a value in a contract's records. {@code ledger-core/docs/reference/formats.md} specifies the encoding of each. */
public sealed interface FieldType
        permits FieldType.Basic,
                FieldType.Text,
                FieldType.Data,
                FieldType.Maybe,
                FieldType.Sequence,
                FieldType.Choice,
                FieldType.Variant,
                RecordType {
    /** The upper limit on the bytes in a text or data value, and on the items in a list. */
    int MAX_LENGTH = 65_535;

    /** Returns the maximum encoded size in bytes, capped at 2⁴⁰. */
    long maxSize();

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
        DECIMAL(16);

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
    }

    /** A list of at most {@code maxItems} values of one type; the limit is from 1 to {@link #MAX_LENGTH}. */
    record Sequence(FieldType of, int maxItems) implements FieldType {
        /** Checks the bounds. */
        public Sequence {
            requireLength(maxItems);
            if (of.maxSize() == 0) { // a few bytes could otherwise decode to any number of items
                throw new IllegalArgumentException("the items of a list have at least one field");
            }
        }

        @Override
        public long maxSize() {
            return Math.min(RecordType.SIZE_CEILING, 2 + maxItems * of.maxSize()); // length prefix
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
    }

    private static void requireLength(int max) {
        if (max < 1 || max > MAX_LENGTH) {
            throw new IllegalArgumentException("a length limit is from 1 to " + MAX_LENGTH + ", not " + max);
        }
    }
}
