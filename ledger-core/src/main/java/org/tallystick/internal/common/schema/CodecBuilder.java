package org.tallystick.internal.common.schema;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.TimeFields;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.Sizes;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Builds the codec of a {@link FieldType} from those of its parts. The parameter {@code what} names the value in
 * messages.
 */
final class CodecBuilder {
    /** The charge for an item of a decoded list, and for the list, in bytes. An item may take only one byte to encode. */
    private static final int BYTES_PER_DECODED_ITEM = 48;

    private static final int MAX_EXPECTED_BYTES = 128;
    private static final int MIN_ITEMS_FOR_LIMITER = 64;

    private final Binding binding;

    CodecBuilder(Binding binding) {
        this.binding = binding;
    }

    /** A codec built from a writer and a reader function. Neither receives null. */
    private record Simple<T>(
            String what, BiConsumer<T, CanonicalWriter> writer, CanonicalReader.Part<T> reader, int expectedSize)
            implements ValueCodec<T> {
        Simple(String what, BiConsumer<T, CanonicalWriter> writer, CanonicalReader.Part<T> reader) {
            this(what, writer, reader, MAX_EXPECTED_BYTES);
        }

        @Override
        public void write(T value, CanonicalWriter out) {
            if (value == null) {
                throw new IllegalArgumentException(what + " is null");
            }
            writer.accept(value, out);
        }

        @Override
        public T read(CanonicalReader in) throws MalformedException {
            return reader.read(in);
        }
    }

    static int expectedSize(FieldType type) {
        return (int) Math.min(type.maxSize(), MAX_EXPECTED_BYTES);
    }

    ValueCodec<?> codec(FieldType type, String what) {
        if (type instanceof FieldType.Basic basic) {
            return basic(basic, what);
        } else if (type instanceof FieldType.Text text) {
            return new Simple<String>(
                    what,
                    (value, out) -> writeText(value, out, what, text.maxBytes()),
                    in -> in.string(what, text.maxBytes()));
        } else if (type instanceof FieldType.Data data) {
            return new Simple<Bytes>(
                    what,
                    (value, out) ->
                            out.bytes16(requireNotAboveDefault(value, what, data.maxBytes()), what, data.maxBytes()),
                    in -> in.bytes16(what, data.maxBytes()));
        } else if (type instanceof FieldType.Maybe maybe) {
            return optional(codec(maybe.of(), what), what);
        } else if (type instanceof FieldType.Sequence sequence) {
            return list(codec(sequence.of(), what), what, sequence.maxItems());
        } else if (type instanceof FieldType.SetOf set) {
            return set(
                    new SortedEntriesCodec<>(codec(set.of(), what), null, hasRecords(set.of()), set.maxItems(), what));
        } else if (type instanceof FieldType.MapOf map) {
            return map(new SortedEntriesCodec<>(
                    codec(map.key(), "a key of " + what),
                    codec(map.value(), what),
                    hasRecords(map.key()),
                    map.maxItems(),
                    what));
        } else if (type instanceof FieldType.Choice choice) {
            return constant(binding.constants(choice), choice, what);
        } else if (type instanceof FieldType.Variant variant) {
            return new VariantCodec(this, binding, variant, what);
        }
        return RecordCodec.of(this, binding, (RecordType) type, what);
    }

    private static ValueCodec<?> basic(FieldType.Basic type, String what) {
        return switch (type) {
            case NOTHING ->
                new ValueCodec<>() {
                    @Override
                    public void write(Object value, CanonicalWriter out) {}

                    @Override
                    public Object read(CanonicalReader in) {
                        return null;
                    }

                    @Override
                    public int expectedSize() {
                        return 0;
                    }
                };
            case LONG -> new Simple<Long>(what, (value, out) -> out.i64(value), in -> in.i64(what));
            case INT -> new Simple<Integer>(what, (value, out) -> out.i32(value), in -> in.i32(what));
            case BOOLEAN -> new Simple<Boolean>(what, (value, out) -> out.u8(value ? 1 : 0), in -> flag(in, what));
            case AMOUNT ->
                new Simple<Amount>(
                        what, (value, out) -> out.u64(value.units()), in -> new Amount(in.u64(what)), Long.BYTES);
            case INSTANT ->
                new Simple<Instant>(
                        what, (value, out) -> out.i64(millis(value, what)), in -> Instant.ofEpochMilli(in.i64(what)));
            case DATE ->
                new Simple<LocalDate>(
                        what,
                        (value, out) -> out.i32(TimeFields.days(value, what)),
                        in -> TimeFields.readDate(in, what));
            case MONTH ->
                new Simple<YearMonth>(
                        what,
                        (value, out) -> out.i32(TimeFields.months(value, what)),
                        in -> TimeFields.readMonth(in, what));
            case DURATION ->
                new Simple<Duration>(
                        what,
                        (value, out) -> out.i64(TimeFields.millis(value, what)),
                        in -> Duration.ofMillis(in.i64(what)));
            case DECIMAL -> new Simple<Decimal>(what, CodecBuilder::writeDecimal, in -> readDecimal(in, what));
            case UUID -> new Simple<UUID>(what, CodecBuilder::writeUuid, in -> readUuid(in, what));
            case HASH -> new Simple<Hash>(what, (value, out) -> out.hash(value), in -> in.hash(what));
            case ACCOUNT ->
                new Simple<AccountId>(what, (value, out) -> out.hash(value.hash()), in -> new AccountId(in.hash(what)));
            case KEY -> new Simple<PublicKey>(what, (value, out) -> out.publicKey(value), in -> in.publicKey(what));
            case SIGNATURE ->
                new Simple<TransactionSignature>(
                        what,
                        (value, out) -> out.publicKey(value.key()).raw(value.signature()),
                        in -> signature(in, what));
        };
    }

    private static void writeText(String value, CanonicalWriter out, String what, int max) {
        try {
            out.string(what, value, max);
        } catch (IllegalArgumentException e) {
            if (max == FieldType.MAX_LENGTH) {
                requireNotAboveDefault(Bytes.wrap(value.getBytes(StandardCharsets.UTF_8)), what, max);
            }
            throw e;
        }
    }

    private static Bytes requireNotAboveDefault(Bytes value, String what, int max) {
        if (max == FieldType.MAX_LENGTH && value.size() > max) {
            throw CallLimit.FIELD_TOO_LARGE.exceeded(what + " has " + value.size() + " bytes, at most " + max
                    + ", the default and highest limit of @MaxBytes; split the content, or store only its hash");
        }
        return value;
    }

    static IllegalArgumentException tooManyItems(String what, int size, int max) {
        String advice = max == FieldType.MAX_LENGTH ? ", the default and highest limit of @MaxItems; use a table" : "";
        return CallLimit.FIELD_TOO_LARGE.exceeded(what + " has " + size + " items, at most " + max + advice);
    }

    /** Writes the 16 bytes of RFC 9562. Flipping the sign bit cancels the flip by {@code i64}. */
    private static void writeUuid(UUID value, CanonicalWriter out) {
        out.i64(value.getMostSignificantBits() ^ Long.MIN_VALUE).i64(value.getLeastSignificantBits() ^ Long.MIN_VALUE);
    }

    private static UUID readUuid(CanonicalReader in, String what) throws MalformedException {
        return new UUID(in.i64(what) ^ Long.MIN_VALUE, in.i64(what) ^ Long.MIN_VALUE);
    }

    private static boolean flag(CanonicalReader in, String what) throws MalformedException {
        int value = in.u8(what);
        if (value > 1) {
            throw new MalformedException(what + " is 0 or 1, not " + value);
        }
        return value == 1;
    }

    private static TransactionSignature signature(CanonicalReader in, String what) throws MalformedException {
        PublicKey key = in.publicKey(what);
        return new TransactionSignature(key, in.raw(what, key.scheme().signatureSize()));
    }

    /** Writes a 128-bit integer in units of 10⁻¹⁸, with the sign bit flipped as for all signed integers. */
    private static void writeDecimal(Decimal value, CanonicalWriter out) {
        BigInteger scaled =
                value.toBigDecimal().movePointRight(Decimal.MAX_PLACES).toBigIntegerExact();
        out.i64(scaled.shiftRight(Long.SIZE).longValue());
        out.i64(scaled.longValue() ^ Long.MIN_VALUE); // the lower half has no sign bit
    }

    private static Decimal readDecimal(CanonicalReader in, String what) throws MalformedException {
        byte[] bits = in.raw(what, 2 * Long.BYTES).toArray();
        bits[0] ^= Byte.MIN_VALUE;
        try {
            return Decimal.of(new BigDecimal(new BigInteger(bits), Decimal.MAX_PLACES));
        } catch (ArithmeticException e) {
            throw new MalformedException(what + " is out of range: " + e.getMessage());
        }
    }

    private static long millis(Instant value, String what) {
        if (!value.truncatedTo(ChronoUnit.MILLIS).equals(value)) {
            throw new IllegalArgumentException(
                    what + " has a part of a millisecond: " + value + "; use truncatedTo(ChronoUnit.MILLIS)");
        }
        try {
            return value.toEpochMilli();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(what + " is too far away: " + value, e);
        }
    }

    private static <T> ValueCodec<Optional<T>> optional(ValueCodec<T> of, String what) {
        return new Simple<>(
                what,
                (value, out) -> {
                    out.u8(value.isPresent() ? 1 : 0);
                    if (value.isPresent()) {
                        of.write(value.get(), out);
                    }
                },
                in -> flag(in, what) ? Optional.of(of.read(in)) : Optional.empty());
    }

    private static <T> ValueCodec<List<T>> list(ValueCodec<T> of, String what, int max) {
        return new Simple<>(
                what,
                (value, out) -> {
                    if (value.size() > max) {
                        throw tooManyItems(what, value.size(), max);
                    }
                    if (value.size() >= MIN_ITEMS_FOR_LIMITER) { // empty records cost time but no bytes
                        ExecutionLimiter.allocateIfActive((long) Sizes.ELEMENT * value.size());
                    }
                    out.u16(value.size());
                    value.forEach(item -> of.write(item, out));
                },
                in -> {
                    int size = in.u16(what);
                    if (size > max) {
                        throw new MalformedException(what + " has " + size + " items, at most " + max);
                    }
                    if (size > 0) {
                        ExecutionLimiter.allocateIfActive(BYTES_PER_DECODED_ITEM * (size + 1L));
                    }
                    return List.copyOf(in.list(size, of::read));
                });
    }

    private static boolean hasRecords(FieldType type) {
        return type instanceof RecordType || type.parts().stream().anyMatch(CodecBuilder::hasRecords);
    }

    private static <T> ValueCodec<Set<T>> set(SortedEntriesCodec<T, ?> entries) {
        return new Simple<>(entries.what(), entries::writeSet, entries::readSet);
    }

    private static <K, V> ValueCodec<Map<K, V>> map(SortedEntriesCodec<K, V> entries) {
        return new Simple<>(entries.what(), entries::writeMap, entries::readMap);
    }

    private static <T> ValueCodec<T> constant(List<T> constants, FieldType.Choice type, String what) {
        return new Simple<>(
                what,
                (value, out) -> {
                    int index = constants.indexOf(value);
                    if (index < 0) {
                        // any other object's string representation could be unbounded
                        Object shown = value instanceof String || value instanceof Enum<?> ? value : value.getClass();
                        throw new IllegalArgumentException(what + " is one of " + type.values() + ", not " + shown);
                    }
                    out.u8(index);
                },
                in -> {
                    int index = in.u8(what);
                    if (index >= constants.size()) {
                        throw new MalformedException(
                                what + " is number " + index + " of " + type.values() + ", which end before it");
                    }
                    return constants.get(index);
                });
    }
}
