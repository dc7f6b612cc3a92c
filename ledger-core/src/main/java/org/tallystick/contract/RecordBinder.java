package org.tallystick.contract;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Type;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.support.Experimental;

/**
 * Converts Java records to and from JSON by reflection, in the format that the HTTP API uses for a contract's values. It also
 * supports a {@link Blob} as Base64. Error messages never include values, which could be personal data. It is for applications;
 * contract code cannot use it. Immutable; keep an instance in a constant, since it caches the reflection metadata.
 */
@Experimental
public final class RecordBinder {
    private final ClassValue<RecordShape> shapes;
    private final List<CustomWriter<?>> writers;
    private final List<Class<? extends RuntimeException>> rethrown;
    private final Map<Class<?>, Function<String, ?>> parsers;
    private final boolean keepsUnknown;

    private record CustomWriter<T>(Class<T> type, Function<? super T, Object> toPlain) {
        Object write(Object value) {
            return toPlain.apply(type.cast(value));
        }
    }

    /**
     * Creates a binder for the default format.
     *
     * @param makeAccessible a lambda that calls {@code setAccessible(true)}. The module that declares it needs access to the
     *     records, and this module needs none.
     */
    public RecordBinder(Consumer<AccessibleObject> makeAccessible) {
        this(RecordShape.newCache(makeAccessible), List.of(), List.of(), Map.of(), false);
    }

    /** Returns a binder with this module's access to records. A module with contracts opens their packages to it. */
    public static RecordBinder ofContracts() {
        return new RecordBinder(member -> member.setAccessible(true));
    }

    private RecordBinder(
            ClassValue<RecordShape> shapes,
            List<CustomWriter<?>> writers,
            List<Class<? extends RuntimeException>> rethrown,
            Map<Class<?>, Function<String, ?>> parsers,
            boolean keepsUnknown) {
        this.parsers = parsers;
        this.keepsUnknown = keepsUnknown;
        this.shapes = shapes;
        this.writers = writers;
        this.rethrown = rethrown;
    }

    /**
     * Returns a binder that writes a type and its subtypes differently. Reading is not affected.
     *
     * @param toPlain returns a {@linkplain #toPlain plain value}, which is not converted again
     */
    public <T> RecordBinder writing(Class<T> type, Function<? super T, Object> toPlain) {
        return new RecordBinder(
                shapes, append(writers, new CustomWriter<>(type, toPlain)), rethrown, parsers, keepsUnknown);
    }

    /**
     * Returns a binder that also reads a type from a JSON string.
     *
     * @param parser throws {@link IllegalArgumentException} for an invalid text
     */
    public <T> RecordBinder parsing(Class<T> type, Function<String, T> parser) {
        Map<Class<?>, Function<String, ?>> all = new HashMap<>(parsers);
        all.put(type, parser);
        return new RecordBinder(shapes, writers, rethrown, Map.copyOf(all), keepsUnknown);
    }

    /** Returns a binder whose {@link #toPlain} leaves a value of an unsupported type in place, for another serialiser. */
    public RecordBinder keepingUnknown() {
        return new RecordBinder(shapes, writers, rethrown, parsers, true);
    }

    /** Returns a binder that propagates this exception from a record's constructor. Others become a parse error. */
    public RecordBinder rethrowing(Class<? extends RuntimeException> type) {
        return new RecordBinder(shapes, writers, append(rethrown, type), parsers, keepsUnknown);
    }

    private static <T> List<T> append(List<T> list, T item) {
        return Stream.concat(list.stream(), Stream.of(item)).toList();
    }

    /**
     * Serialises a value on one line. Empty optionals are omitted from records.
     *
     * @throws IllegalArgumentException if it contains an unsupported type
     */
    public String write(@Nullable Object value) {
        return JsonText.compact(toPlain(value));
    }

    /** Parses a client's request: enforces the declared size limits, and rejects unknown members. */
    public @Nullable Object readStrict(Type type, String json) throws MalformedException {
        return new RecordReader(shapes, rethrown, parsers, /* isStrict= */ true).read(type, json);
    }

    /** Like {@link #readStrict}, for parsed JSON: maps, lists, strings, longs, booleans and null. */
    public @Nullable Object fromPlain(Type type, @Nullable Object plain) throws MalformedException {
        return new RecordReader(shapes, rethrown, parsers, /* isStrict= */ true).fromPlain(type, plain);
    }

    /** Parses JSON from an earlier or later version of a record: ignores the size limits and unknown members. */
    public @Nullable Object readLenient(Type type, String json) throws MalformedException {
        return new RecordReader(shapes, rethrown, parsers, /* isStrict= */ false).read(type, json);
    }

    /** Returns whether a class is written as an object with a member for each record component. */
    public boolean isWrittenAsRecord(Class<?> type) {
        return type.isRecord()
                && !isScalar(type)
                && writers.stream().noneMatch(writer -> writer.type().isAssignableFrom(type));
    }

    /** Like {@link #write}, but returns a plain value: maps, lists, strings, numbers, booleans and null. */
    public @Nullable Object toPlain(@Nullable Object value) {
        for (CustomWriter<?> writer : writers) {
            if (writer.type().isInstance(value)) {
                return writer.write(value);
            }
        }
        if (value == null || isScalar(value.getClass())) {
            return ValueJson.scalar(value);
        } else if (value instanceof Optional<?> optional) {
            return toPlain(optional.orElse(null));
        } else if (value instanceof Enum<?> constant) {
            return constant.name();
        } else if (value instanceof Blob blob) {
            return base64(blob);
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(this::toPlain).toList();
        } else if (value instanceof Map<?, ?> map) {
            return entriesOf(map);
        } else if (value instanceof Record record) {
            return membersOf(record);
        } else if (value instanceof OptionalInt number) {
            return number.isPresent() ? toPlain(number.getAsInt()) : null;
        } else if (value instanceof OptionalLong number) {
            return number.isPresent() ? toPlain(number.getAsLong()) : null;
        } else if (keepsUnknown) {
            return value;
        }
        throw new IllegalArgumentException(
                "JSON cannot hold a " + value.getClass().getName());
    }

    static boolean isScalar(Class<?> type) {
        return type == String.class || type == Bytes.class || Basic.of(type).isPresent();
    }

    /** Returns whether the keys of a map become the names in a JSON object. */
    static boolean isMemberName(Class<?> type) {
        return isScalar(type) || type.isEnum();
    }

    private Object entriesOf(Map<?, ?> map) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object name = toPlain(entry.getKey());
            if (name instanceof Map || name instanceof List) {
                return map.entrySet().stream()
                        .map(each -> JsonText.object(
                                ValueJson.KEY, toPlain(each.getKey()), ValueJson.VALUE, toPlain(each.getValue())))
                        .toList();
            }
            members.put(String.valueOf(name), toPlain(entry.getValue()));
        }
        return members;
    }

    private Map<String, Object> membersOf(Record record) {
        Map<String, Object> members = new LinkedHashMap<>();
        RecordShape shape = shapes.get(record.getClass());
        if (shape.isTagged()) {
            members.put(ValueJson.TYPE, record.getClass().getSimpleName());
        }
        for (RecordShape.Member declared : shape.members()) {
            Object member = toPlain(declared.valueIn(record));
            if (member != null) {
                members.put(declared.name(), member);
            }
        }
        return members;
    }

    private static String base64(Blob blob) {
        try (InputStream in = blob.open()) {
            return Base64.getEncoder().encodeToString(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
