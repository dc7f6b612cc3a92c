package org.tallystick.application.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Blob;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Amount;
import org.tallystick.schema.ValueJson;

/**
 * Maps Java values to and from JSON, in the format of {@link ValueJson}. A {@code long} or {@link Amount} is written as a
 * number if JavaScript can represent it, and is read from a number or string. A {@link Blob} is Base64. Error messages never
 * include values, which could be personal data.
 */
public final class TypedJson {
    private static final long MAX_EXACT = (1L << 53) - 1;

    private TypedJson() {}

    /** Serializes a value to JSON. */
    public static String write(Object value) {
        return JsonText.compact(plain(value));
    }

    /** Parses a request; unknown JSON members are an error. */
    public static Object read(Type type, String json) throws MalformedException {
        return new TypedJsonReader(true).read(type, json);
    }

    /** Reads JSON written by an earlier or later version of the record, ignoring unknown members. */
    public static <T> T readStored(Class<T> type, String json) throws MalformedException {
        return type.cast(new TypedJsonReader(false).read(type, json));
    }

    /** Converts a value to maps, lists, strings, numbers, booleans and null. */
    public static Object plain(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(TypedJson::plain).orElse(null);
        } else if (value instanceof Amount amount) {
            return plain(amount.units());
        } else if (value instanceof Long number) {
            return number >= -MAX_EXACT && number <= MAX_EXACT ? number : number.toString();
        } else if (value instanceof Enum<?> constant) {
            return constant.name();
        } else if (value instanceof Blob blob) {
            return base64(blob);
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(TypedJson::plain).toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<String, Object> members = new LinkedHashMap<>();
            map.forEach((name, member) -> members.put(String.valueOf(plain(name)), plain(member)));
            return members;
        } else if (value == null || TypedJsonReader.isScalar(value.getClass())) {
            return ValueJson.scalar(value);
        } else if (value instanceof Record record) {
            return members(record);
        }
        throw new IllegalArgumentException(
                "JSON cannot hold a " + value.getClass().getName());
    }

    private static Map<String, Object> members(Record record) {
        Map<String, Object> members = new LinkedHashMap<>();
        RecordShape shape = RecordShape.of(record.getClass());
        if (shape.isTagged()) {
            members.put(ValueJson.TYPE, record.getClass().getSimpleName());
        }
        for (RecordShape.Member declared : shape.members()) {
            Object member = plain(declared.valueIn(record));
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

    /** Reads an operation's response, like {@link #readStored}. */
    public static Object readResponse(Class<?> operation, String json) throws MalformedException {
        return new TypedJsonReader(false).read(responseTypeOf(operation), json);
    }

    private static Type responseTypeOf(Class<?> operation) {
        for (Type parent : operation.getGenericInterfaces()) {
            if (parent instanceof ParameterizedType generic
                    && (generic.getRawType() == Operation.Read.class
                            || generic.getRawType() == Operation.Write.class)) {
                return generic.getActualTypeArguments()[0];
            }
        }
        throw new IllegalArgumentException(
                operation.getName() + " must itself implement Operation.Read<…> or Operation.Write<…>");
    }
}
