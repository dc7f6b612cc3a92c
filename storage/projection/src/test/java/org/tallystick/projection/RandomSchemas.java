package org.tallystick.projection;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** Types and values that a schema allows, with a taste for those that databases dislike. */
final class RandomSchemas {
    private static final List<String> NAMES = List.of(
            "a",
            "aB",
            "ab",
            "b",
            "aMs",
            "rowKey",
            "rowValue",
            "blockHeight",
            "blockTime",
            "transactionId",
            "recordType",
            "id",
            "order",
            "user",
            "xmin",
            "value",
            "key",
            "x".repeat(64),
            "x".repeat(63) + "y");
    // The Julian calendar lacks the second date, and Samoa the fourth.
    private static final List<String> DATES =
            List.of("0001-01-01", "1582-10-10", "1969-12-31", "2011-12-30", "9999-12-31");
    private static final List<String> DECIMALS = List.of(
            "-99999999999999999999.999999999999999999",
            "-0.5",
            "0",
            "0.000000000000000001",
            "9",
            "100",
            "99999999999999999999.999999999999999998",
            "99999999999999999999.999999999999999999");
    private static final List<String> PIECES = List.of(
            "",
            " ",
            "a",
            "A",
            "b",
            "?",
            ":",
            "%",
            "_",
            "'",
            "\"",
            "\\",
            "\n",
            "\u0001",
            "\u00e9",
            "e\u0301",
            "\u00df",
            "\u0130",
            "\u200b",
            "\u202e",
            "\ufeff",
            "\ufffd",
            "\uffff",
            "\ud83d\ude00",
            "\udbff\udfff",
            "null");
    private static final List<Long> LONGS =
            List.of(Long.MIN_VALUE, -1L, 0L, 1L, 1L << 53, Long.MAX_VALUE - 1, Long.MAX_VALUE);
    private static final List<Long> MILLIS = List.of(
            Long.MIN_VALUE,
            Long.MIN_VALUE + 1,
            ValueJson.MIN_DATE.toEpochMilli() - 1,
            ValueJson.MIN_DATE.toEpochMilli(),
            Instant.parse("1582-10-10T00:00:00Z").toEpochMilli(),
            -1L,
            Instant.parse("2026-10-25T00:30:00.001Z").toEpochMilli(),
            ValueJson.MAX_DATE.toEpochMilli(),
            ValueJson.MAX_DATE.toEpochMilli() + 1,
            Long.MAX_VALUE);

    private final Random random;
    private final List<String> longNames;
    private int records;

    RandomSchemas(Random random) {
        this.random = random;
        this.longNames =
                IntStream.range(0, 255).mapToObj(i -> "V" + bytes(31).toHex()).toList();
    }

    <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** A type for keys, of at most 255 bytes. */
    FieldType key() {
        if (random.nextInt(3) == 0) { // 250 bytes in the ledger, and 16,000 in JSON
            FieldType list = new FieldType.Sequence(new FieldType.Choice("Long", longNames), 250);
            return record(Map.of("items", list));
        }
        FieldType type = type(2);
        return type.maxSize() < 255 ? type : key();
    }

    /** A record with a few fields of any type. */
    RecordType record(int depth) {
        Map<String, FieldType> fields = new LinkedHashMap<>();
        for (int i = random.nextInt(7); i >= 0; i--) {
            fields.put(pick(NAMES), type(depth));
        }
        return record(fields);
    }

    /** A record with more fields than a table has columns. */
    RecordType wide() {
        Map<String, FieldType> parts = new LinkedHashMap<>();
        for (int part = 0; part < 5; part++) {
            Map<String, FieldType> fields = new LinkedHashMap<>();
            IntStream.range(0, RecordType.MAX_FIELDS).forEach(i -> fields.put("f" + i, type(0)));
            parts.put("p" + part, record(fields));
        }
        return record(parts);
    }

    RecordType record(Map<String, FieldType> fields) {
        List<RecordType.Field> all = new ArrayList<>();
        fields.forEach((name, type) -> all.add(new RecordType.Field(name, type, false, Optional.empty())));
        return new RecordType("R" + records++, all);
    }

    private FieldType type(int depth) {
        return switch (random.nextInt(depth == 0 ? 6 : 10)) {
            case 0, 1 -> new FieldType.Text(pick(List.of(12, 12, 12, 9_000)));
            case 2 ->
                pick(List.of(new FieldType.Data(8), new FieldType.Choice("Short", List.of("b", "A", "a_", "aB"))));
            case 3 -> Basic.INSTANT;
            case 4, 5 -> pick(List.of(Basic.values()).subList(1, Basic.values().length));
            case 6 -> new FieldType.Maybe(type(0));
            case 7 -> new FieldType.Sequence(type(0), 3);
            case 8 -> new FieldType.Maybe(record(depth - 1));
            default -> variant(record(depth - 1));
        };
    }

    /** Two records, of which one has only the first field of the other. */
    FieldType variant(RecordType record) {
        RecordType shorter = new RecordType("R" + records++, record.fields().subList(0, 1));
        return new FieldType.Variant(List.of(record, shorter));
    }

    Object value(FieldType type) {
        if (type instanceof Basic basic) {
            return basic(basic);
        } else if (type instanceof FieldType.Text text) {
            return text.maxBytes() > 1_000 && !text.hasDefaultLimit() && random.nextInt(8) == 0
                    ? bytes(text.maxBytes() / 2).toHex()
                    : pick(PIECES) + (random.nextBoolean() ? "" : pick(PIECES));
        } else if (type instanceof FieldType.Data) {
            return Bytes.fromHex(pick(List.of("", "00", "0000", "7f", "80", "ff", "ff00", "5c78")));
        } else if (type instanceof FieldType.Choice choice) {
            return pick(choice.values());
        } else if (type instanceof FieldType.Maybe maybe) {
            return random.nextInt(3) == 0 ? Optional.empty() : Optional.of(value(maybe.of()));
        } else if (type instanceof FieldType.Sequence list) {
            return IntStream.range(0, pick(List.of(0, 1, list.maxItems())))
                    .mapToObj(i -> value(list.of()))
                    .toList();
        } else if (type instanceof FieldType.SetOf set) {
            return new HashSet<>((List<?>) value(new FieldType.Sequence(set.of(), set.maxItems())));
        } else if (type instanceof FieldType.MapOf map) {
            Map<Object, Object> entries = new HashMap<>();
            IntStream.range(0, random.nextInt(map.maxItems()))
                    .forEach(i -> entries.put(value(map.key()), value(map.value())));
            return entries;
        }
        RecordType record = type instanceof FieldType.Variant variant ? pick(variant.options()) : (RecordType) type;
        return new RecordValue(
                record,
                record.fields().stream().map(field -> value(field.type())).toList());
    }

    private Object basic(Basic type) {
        return switch (type) {
            case LONG -> pick(LONGS);
            case INT -> pick(List.of(Integer.MIN_VALUE, -1, 0, Integer.MAX_VALUE));
            case BOOLEAN -> random.nextBoolean();
            case AMOUNT -> Amount.of(Math.max(0, pick(LONGS)));
            case INSTANT -> Instant.ofEpochMilli(pick(MILLIS));
            case DATE -> LocalDate.parse(pick(DATES));
            case MONTH -> YearMonth.from(LocalDate.parse(pick(DATES)));
            case DURATION -> Duration.ofMillis(pick(LONGS));
            case DECIMAL -> Decimal.parse(pick(DECIMALS));
            case UUID -> new UUID(pick(LONGS), pick(LONGS));
            case HASH -> Hash.of(bytes(32).toArray());
            case ACCOUNT -> new AccountId(Hash.of(bytes(32).toArray()));
            case KEY -> pick(List.of(Town.FAMILY, Town.FOUNDATION)).publicKey();
            case SIGNATURE -> new TransactionSignature(Town.FAMILY.publicKey(), bytes(64));
            case NOTHING -> throw new IllegalArgumentException("no field has this type");
        };
    }

    private Bytes bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
