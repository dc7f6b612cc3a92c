package org.tallystick.internal.common.schema;

import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.testkit.Generators;

/** Makes types, and values of them. */
final class RandomSchema {
    private final Generators make;
    private final Random random;
    private int names;

    RandomSchema(long seed) {
        make = new Generators(seed);
        random = make.random();
    }

    RecordType record(int depth) {
        String name = "R" + names++;
        List<RecordType.Field> fields = new ArrayList<>();
        for (int i = random.nextInt(5); i >= 0; i--) {
            Optional<String> unit = random.nextInt(8) == 0 ? Optional.of("km") : Optional.empty();
            fields.add(new RecordType.Field("f" + i, type(depth), random.nextInt(8) == 0, unit));
        }
        for (int i = depth > 0 ? random.nextInt(5) - 2 : 0; i > 0; i--) {
            fields.add(new RecordType.Field(
                    "added" + i, new FieldType.Maybe(type(depth - 1)), false, Optional.empty(), true));
        }
        return new RecordType(name, fields);
    }

    private FieldType type(int depth) {
        return switch (random.nextInt(depth == 0 ? 12 : 18)) {
            case 0 -> new FieldType.Text(1 + random.nextInt(40));
            case 1 -> new FieldType.Data(1 + random.nextInt(40));
            case 2 -> new FieldType.Choice("E" + names++, List.of("A", "B", "C"));
            case 12 -> new FieldType.Maybe(type(depth - 1));
            case 13 -> new FieldType.Sequence(type(depth - 1), 1 + random.nextInt(5));
            case 14 -> record(depth - 1);
            case 15 -> new FieldType.Variant(List.of(record(depth - 1), record(depth - 1)));
            case 16 -> new FieldType.SetOf(type(depth - 1), 1 + random.nextInt(5));
            case 17 -> new FieldType.MapOf(type(depth - 1), type(depth - 1), 1 + random.nextInt(5));
            default -> Basic.values()[1 + random.nextInt(Basic.values().length - 1)];
        };
    }

    Object value(FieldType type) {
        if (type instanceof Basic basic) {
            return basic(basic);
        } else if (type instanceof FieldType.Text text) {
            return text(random.nextInt(text.maxBytes() / 4 + 1));
        } else if (type instanceof FieldType.Data data) {
            return make.bytes(random.nextInt(data.maxBytes() + 1));
        } else if (type instanceof FieldType.Choice choice) {
            return choice.values().get(random.nextInt(choice.values().size()));
        } else if (type instanceof FieldType.Maybe maybe) {
            return random.nextBoolean() ? Optional.empty() : Optional.of(value(maybe.of()));
        } else if (type instanceof FieldType.Sequence sequence) {
            List<Object> items = new ArrayList<>();
            for (int i = random.nextInt(sequence.maxItems() + 1); i > 0; i--) {
                items.add(value(sequence.of()));
            }
            return items;
        } else if (type instanceof FieldType.SetOf set) {
            return new LinkedHashSet<>((List<?>) value(new FieldType.Sequence(set.of(), set.maxItems())));
        } else if (type instanceof FieldType.MapOf map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (int i = random.nextInt(map.maxItems() + 1); i > 0; i--) {
                entries.put(value(map.key()), value(map.value()));
            }
            return entries;
        } else if (type instanceof FieldType.Variant variant) {
            return value(variant.options().get(random.nextInt(variant.options().size())));
        }
        RecordType record = (RecordType) type;
        return new RecordValue(
                record,
                record.fields().stream().map(field -> value(field.type())).toList());
    }

    private Object basic(Basic type) {
        return switch (type) {
            case NOTHING -> throw new IllegalArgumentException("no field has this type");
            case LONG -> random.nextLong();
            case INT -> random.nextInt();
            case BOOLEAN -> random.nextBoolean();
            case AMOUNT -> Amount.of(random.nextLong() >>> 1);
            case INSTANT -> Instant.ofEpochMilli(random.nextLong());
            case DATE -> make.date();
            case MONTH -> YearMonth.from(make.date());
            case DURATION -> make.duration();
            case DECIMAL -> make.decimal();
            case UUID -> make.uuid();
            case HASH -> make.hash();
            case ACCOUNT -> make.account();
            case KEY -> make.publicKey();
            case SIGNATURE -> new TransactionSignature(make.publicKey(), make.bytes(64));
        };
    }

    private String text(int length) {
        StringBuilder text = new StringBuilder();
        while (text.codePointCount(0, text.length()) < length) {
            int c = 1 + random.nextInt(random.nextBoolean() ? 0x7F : 0x10FFFF);
            if (Character.isValidCodePoint(c) && (c < 0xD800 || c > 0xDFFF)) {
                text.appendCodePoint(c);
            }
        }
        return text.toString();
    }

    /** The type as an earlier version had it: without some or all of the added fields of each record. */
    FieldType earlier(FieldType type) {
        List<FieldType> parts = type.parts().stream().map(this::earlier).toList();
        if (type instanceof FieldType.Maybe) {
            return new FieldType.Maybe(parts.get(0));
        } else if (type instanceof FieldType.Sequence list) {
            return new FieldType.Sequence(parts.get(0), list.maxItems());
        } else if (type instanceof FieldType.SetOf set) {
            return new FieldType.SetOf(parts.get(0), set.maxItems());
        } else if (type instanceof FieldType.MapOf map) {
            return new FieldType.MapOf(parts.get(0), parts.get(1), map.maxItems());
        } else if (type instanceof FieldType.Variant) {
            return new FieldType.Variant(
                    parts.stream().map(RecordType.class::cast).toList());
        } else if (type instanceof RecordType record) {
            List<RecordType.Field> fields = new ArrayList<>();
            for (RecordType.Field field : record.fields()) {
                if (field.added() && random.nextBoolean()) {
                    break;
                }
                fields.add(new RecordType.Field(
                        field.name(), parts.get(fields.size()), field.published(), field.unit(), field.added()));
            }
            return new RecordType(record.name(), fields);
        }
        return type;
    }

    /** The same bytes with a few changes. */
    Bytes mutated(Bytes bytes) {
        byte[] changed = bytes.toArray();
        for (int i = random.nextInt(3); i >= 0 && changed.length > 0; i--) {
            changed[random.nextInt(changed.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(3));
        }
        int length = random.nextInt(4) == 0 ? random.nextInt(changed.length + 3) : changed.length;
        return Bytes.wrap(java.util.Arrays.copyOf(changed, length));
    }
}
