package org.tallystick.schema;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.internal.codec.TimeFields;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** JSON mapping for the values in a {@link RecordValue}, as specified in {@code ledger-core/docs/start/http.md}. */
public final class ValueJson {
    /** The type discriminator of a variant. */
    public static final String TYPE = "_type";

    /** An input alias for the maximum {@code long} or {@code Amount}, which means no limit. Never written. */
    public static final String UNLIMITED = "unlimited";

    /** The earliest instant written as a date; earlier ones are written as milliseconds. */
    public static final Instant MIN_DATE = Instant.parse("0001-01-01T00:00:00Z");

    /** The latest instant written as a date. */
    public static final Instant MAX_DATE = Instant.parse("9999-12-31T23:59:59.999Z");

    private static final DateTimeFormatter MILLIS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private ValueJson() {}

    /** Converts a value to maps, lists, strings, integers, booleans and null, which any JSON library can serialise. */
    public static Object write(FieldType type, Object value) {
        if (value instanceof RecordValue record) {
            Map<String, Object> members = new LinkedHashMap<>();
            if (type instanceof FieldType.Variant) {
                members.put(TYPE, record.type().name());
            }
            for (int i = 0; i < record.values().size(); i++) {
                RecordType.Field field = record.type().fields().get(i);
                Object member = write(field.type(), record.values().get(i));
                if (member != null) {
                    members.put(field.name(), member);
                }
            }
            return members;
        } else if (type instanceof FieldType.Maybe maybe) {
            return ((Optional<?>) value)
                    .map(present -> write(maybe.of(), present))
                    .orElse(null);
        } else if (type instanceof FieldType.Sequence list) {
            return ((List<?>) value)
                    .stream().map(item -> write(list.of(), item)).toList();
        }
        return scalar(value);
    }

    /** Converts a scalar to its JSON representation. */
    public static Object scalar(Object value) {
        if (value instanceof Instant time) {
            return time.isBefore(MIN_DATE) || time.isAfter(MAX_DATE)
                    ? Long.toString(time.toEpochMilli())
                    : MILLIS.format(time);
        } else if (value instanceof Duration duration) {
            return TimeFields.text(duration);
        } else if (value instanceof Bytes bytes) {
            return bytes.toHex();
        } else if (value instanceof TransactionSignature signed) {
            return signed.key() + ":" + signed.signature().toHex();
        }
        return value == null || value instanceof Integer || value instanceof Boolean ? value : value.toString();
    }

    /**
     * Parses a scalar.
     *
     * @throws IllegalArgumentException if the text is not a value of this type
     */
    public static Object parse(FieldType type, String text) {
        if (!(type instanceof FieldType.Basic basic)) {
            return type instanceof FieldType.Data ? Bytes.fromHex(text) : text;
        }
        try {
            return switch (basic) {
                case LONG -> parseLong(text);
                case INT -> Integer.valueOf(text);
                case AMOUNT -> Amount.of(parseLong(text));
                case INSTANT -> parseInstant(text);
                case DATE -> TimeFields.parseDate(text);
                case MONTH -> TimeFields.parseMonth(text);
                case DURATION -> TimeFields.parseDuration(text);
                case DECIMAL -> Decimal.parse(text);
                case HASH -> parseId(text);
                case ACCOUNT -> new AccountId(parseId(text));
                case KEY -> PublicKey.parse(text);
                case SIGNATURE -> parseSignature(text);
                case BOOLEAN, NOTHING -> parseBoolean(text);
            };
        } catch (NumberFormatException | DateTimeException e) {
            throw new IllegalArgumentException("expected " + expectedFormat(basic), e);
        }
    }

    private static String expectedFormat(FieldType.Basic type) {
        return switch (type) {
            case INSTANT -> "a time such as 2026-01-31T09:00:00Z";
            case DATE -> "a date such as 2026-01-31";
            case MONTH -> "a month such as 2026-01";
            case DURATION -> "a duration such as PT1H30M or P14D";
            case DECIMAL -> "a decimal such as -12.5, with at most 20 digits before the point and 18 after it";
            default -> "a value of the type " + type;
        };
    }

    private static Hash parseId(String text) {
        try {
            return Hash.fromHex(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected an id of 64 hexadecimal digits", e);
        }
    }

    private static long parseLong(String text) {
        return text.equals(UNLIMITED) ? Long.MAX_VALUE : Long.parseLong(text);
    }

    /** Parses a date-time (recognised by its colons) or epoch milliseconds. */
    private static Instant parseInstant(String text) {
        return text.lastIndexOf(':') > 0 ? Instant.parse(text) : Instant.ofEpochMilli(Long.parseLong(text));
    }

    /** Parses {@code KEY:HEX}. A missing colon yields an empty key, which is rejected. */
    private static TransactionSignature parseSignature(String text) {
        int colon = Math.max(0, text.lastIndexOf(':'));
        PublicKey key = PublicKey.parse(text.substring(0, colon));
        return new TransactionSignature(key, Bytes.fromHex(text.substring(colon + 1)));
    }

    private static Boolean parseBoolean(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("expected true or false");
        }
        return Boolean.valueOf(text);
    }
}
