package org.tallystick.internal.limiter;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.tallystick.model.Decimal;

/**
 * The string conversion of contract code. It gives plain Java's text for values, records, collections, optionals and objects with
 * a {@code toString} of their own. It aborts the call for any other object, whose text would show its identity or the JDK.
 * Requires an active limiter.
 */
public final class ValueText {
    private static final int STEPS_PER_CONTAINER = 64;
    private static final int STEPS_PER_PART = 24;

    private final ExecutionLimiter limiter = ExecutionLimiter.current();
    private final StringBuilder text = new StringBuilder();

    private ValueText() {}

    /**
     * For {@link String#valueOf(Object)}. It charges for the parts of a record or collection. The caller charges for the text of
     * a string, number or other plain value. Returns null if the object's own {@code toString} does.
     */
    public static String of(Object value) {
        chargeConversion(value);
        if (isLeaf(value)) {
            return String.valueOf(value);
        } else if (ValueKind.of(value).hasText()) {
            return ExecutionLimiter.current().printing(value);
        }
        ValueText conversion = new ValueText();
        conversion.appendContainer(value, 1);
        return conversion.text.toString();
    }

    /** Some values take longer to convert than to copy. A builder is copied even if the caller keeps only a part. */
    private static void chargeConversion(Object value) {
        if (value instanceof BigDecimal || value instanceof BigInteger) {
            ExecutionLimiter.current().arithmetic(Sizes.digits(value));
        } else if (hasTime(value) || value instanceof Decimal) {
            ExecutionLimiter.current().compute(0);
        } else if (value instanceof StringBuilder) {
            ExecutionLimiter.current().scan(Sizes.shallow(value));
        }
    }

    private static boolean hasTime(Object value) {
        return value instanceof Temporal time && time.isSupported(ChronoField.NANO_OF_SECOND);
    }

    /** For {@link String#valueOf(Object)}. */
    public static String valueOf(Object value) {
        return of(value);
    }

    /** For {@link StringBuilder#append(Object)}. */
    public static StringBuilder append(StringBuilder builder, Object value) {
        return builder.append(of(value));
    }

    /** For a call of {@link Object#toString}. */
    public static String textOfReceiver(Object receiver) {
        return of(Objects.requireNonNull(receiver));
    }

    /** For {@link Objects#toString(Object)}. */
    public static String toString(Object value) {
        return of(value);
    }

    /** For {@link Objects#toString(Object, String)}. */
    public static String toString(Object value, String ifNull) {
        return value == null ? ifNull : of(value);
    }

    /** For {@link Arrays#toString(Object[])}. */
    public static String toString(Object[] items) {
        return of(items == null ? null : Arrays.asList(items));
    }

    /** For {@link Arrays#toString(byte[])}. */
    public static String toString(byte[] items) {
        return items == null ? "null" : ofNumbers(items.length, i -> items[i]);
    }

    /** For {@link Arrays#toString(int[])}. */
    public static String toString(int[] items) {
        return items == null ? "null" : ofNumbers(items.length, i -> items[i]);
    }

    /** For {@link Arrays#toString(long[])}. */
    public static String toString(long[] items) {
        return items == null ? "null" : ofNumbers(items.length, i -> items[i]);
    }

    private static String ofNumbers(int count, IntToLongFunction numberAt) {
        ExecutionLimiter.current().allocate((long) Sizes.BOXED_ELEMENT * count);
        return of(IntStream.range(0, count).mapToLong(numberAt).boxed().toList());
    }

    /** Converts a field for the generated {@code toString} of a contract's record, and charges for copying it. */
    static String ofField(String name, Object value) {
        ValueText conversion = new ValueText();
        conversion.appendText(name);
        conversion.appendText("=");
        conversion.appendPart(value, 1);
        return conversion.text.toString();
    }

    private static boolean isLeaf(Object value) {
        return value == null
                || value instanceof CharSequence
                || value instanceof Enum<?>
                || ValueKind.of(value).isPlain();
    }

    private void appendPart(Object value, int nesting) {
        limiter.step(STEPS_PER_PART);
        if (isLeaf(value) || ValueKind.of(value).hasText()) {
            appendText(String.valueOf(of(value)));
        } else {
            appendContainer(value, nesting);
        }
    }

    private void appendContainer(Object value, int nesting) {
        limiter.nest(nesting);
        limiter.step(STEPS_PER_CONTAINER);
        if (value instanceof Collection<?> items) {
            appendAll("[", items, "]", nesting);
        } else if (value instanceof Map<?, ?> map) {
            appendAll("{", map.entrySet(), "}", nesting);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            appendPart(entry.getKey(), nesting + 1);
            appendText("=");
            appendPart(entry.getValue(), nesting + 1);
        } else if (value instanceof Optional<?> optional) {
            if (optional.isPresent()) {
                appendAll("Optional[", List.of(optional.get()), "]", nesting);
            } else {
                appendText("Optional.empty");
            }
        } else if (CoreRecords.isInstance(value) && CoreRecords.hasGeneratedText(value)) {
            appendRecord(value, nesting);
        } else {
            throw limiter.unsupported("converts " + ValueKind.describe(value)
                    + " to a string, which can differ between nodes; use its fields, or a toString that you wrote");
        }
    }

    private void appendRecord(Object record, int nesting) {
        List<String> names = CoreRecords.fieldNames(record);
        List<Object> fields = CoreRecords.fields(record, true);
        appendText(record.getClass().getSimpleName() + "[");
        for (int i = 0; i < fields.size(); i++) {
            appendText((i == 0 ? "" : ", ") + names.get(i) + "=");
            appendPart(fields.get(i), nesting + 1);
        }
        appendText("]");
    }

    private void appendAll(String prefix, Iterable<?> parts, String suffix, int nesting) {
        appendText(prefix);
        String separator = "";
        for (Object part : parts) {
            appendText(separator);
            appendPart(part, nesting + 1);
            separator = ", ";
        }
        appendText(suffix);
    }

    private void appendText(String part) {
        limiter.allocate(2L * part.length()); // in the builder, and in the result
        text.append(part);
    }
}
