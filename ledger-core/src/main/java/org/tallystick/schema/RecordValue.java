package org.tallystick.schema;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tallystick.internal.common.codec.TimeFields;
import org.tallystick.model.Amount;
import org.tallystick.model.SafeText;
import org.tallystick.support.Experimental;

/**
 * A generic representation of a record whose Java class is unavailable. Nested records are {@code RecordValue}s, and enum
 * constants are represented by name. All other fields have the same values as in the Java class.
 *
 * @param type the record type
 * @param values the field values, in order
 */
@Experimental
public record RecordValue(RecordType type, List<Object> values) {
    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_./-]*");

    /** Cannot be confused with a string value, because strings containing parentheses are quoted. */
    private static final String ABSENT = "(none)";

    /** Checks the number of values. */
    public RecordValue {
        values = List.copyOf(values);
        if (values.size() != type.fields().size()) {
            throw new IllegalArgumentException(
                    type.name() + " has " + type.fields().size() + " fields, not " + values.size());
        }
    }

    /**
     * Formats a field value as one human-readable line. Text other than a plain word is {@linkplain SafeText#quote quoted}, so
     * that it cannot imitate other fields or the surrounding sentence. An {@code Optional} appears as its value or
     * {@code (none)}, and the maximum {@code long} or {@code Amount} as {@code no limit}.
     */
    public static String show(@Nullable Object value) {
        return show(value, "en");
    }

    /** Like {@link #show(Object)}, but localised for a language such as {@code nl}. */
    public static String show(@Nullable Object value, String language) {
        if (Amount.UNLIMITED.equals(value) || (value instanceof Long number && number == Long.MAX_VALUE)) {
            return language.equals("nl") ? "geen limiet" : "no limit";
        } else if (value instanceof RecordValue record) {
            return record.toString(language);
        } else if (value instanceof String text) {
            return PLAIN_WORD.matcher(text).matches() ? text : SafeText.quote(text);
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(item -> show(item, language)).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> show(entry.getKey(), language) + "=" + show(entry.getValue(), language))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Optional<?> maybe) {
            return maybe.map(present -> show(present, language)).orElse(ABSENT);
        } else if (value instanceof Duration duration) {
            return TimeFields.text(duration);
        }
        return SafeText.line(String.valueOf(value));
    }

    /** Formats the name and fields like a Java record, using {@link #show} for each value. */
    @Override
    public String toString() {
        return toString("en");
    }

    private String toString(String language) {
        StringJoiner all = new StringJoiner(", ", type.name() + "[", "]");
        for (int i = 0; i < values.size(); i++) {
            all.add(type.fields().get(i).name() + "=" + show(values.get(i), language));
        }
        return all.toString();
    }
}
