package org.tallystick.gateway.internal.openapi;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.gateway.internal.response.Documents;
import org.tallystick.gateway.internal.response.ResponseJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;

/** The named schemas of one OpenAPI document, and the schemas of the gateway's own {@link Documents}. Not thread-safe. */
final class SchemaComponents {
    /** Java types that are serialized like a basic contract type. */
    private static final Map<Class<?>, FieldType.Basic> BASIC_TYPES = Map.of(
            boolean.class, FieldType.Basic.BOOLEAN,
            int.class, FieldType.Basic.INT,
            Integer.class, FieldType.Basic.INT,
            long.class, FieldType.Basic.LONG,
            Long.class, FieldType.Basic.LONG,
            Hash.class, FieldType.Basic.HASH,
            AccountId.class, FieldType.Basic.ACCOUNT,
            TransactionSignature.class, FieldType.Basic.SIGNATURE);

    private final Map<String, Object> byName = new TreeMap<>();
    private final Map<Class<?>, String> namesByRecord = new HashMap<>();

    /** The schemas defined so far, sorted by name. */
    Map<String, Object> byName() {
        return Collections.unmodifiableMap(byName);
    }

    /** Registers a named schema and returns a reference to it. */
    Map<String, Object> define(String name, Map<String, Object> schema) {
        byName.put(name, schema);
        return reference(name);
    }

    private static Map<String, Object> reference(String name) {
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    /** The schema of what {@link ResponseJson} writes for a Java type. A record is defined under its simple name. */
    Map<String, Object> schemaOf(Type type) {
        if (type instanceof ParameterizedType listOrOptional && listOrOptional.getRawType() != Map.class) {
            Map<String, Object> element = schemaOf(listOrOptional.getActualTypeArguments()[0]);
            return listOrOptional.getRawType() == List.class
                    ? JsonSchemas.arrayOf(element)
                    : JsonSchemas.optional(element);
        }
        Class<?> plain = type instanceof Class<?> known ? known : Object.class;
        if (ResponseJson.isObject(plain)) {
            return referenceTo(plain);
        } else if (plain.isEnum()) {
            return JsonSchemas.enumOf(Arrays.asList(plain.getEnumConstants())).build();
        } else if (BASIC_TYPES.containsKey(plain)) {
            return JsonSchemas.of(BASIC_TYPES.get(plain));
        } else if (plain == byte[].class) {
            return JsonSchemas.BINARY;
        }
        return plain == Object.class ? JsonSchemas.ANY : JsonSchemas.STRING;
    }

    /** Defines a record on first use. Those of route providers may be recursive, and are numbered if their name is taken. */
    private Map<String, Object> referenceTo(Class<?> record) {
        if (namesByRecord.containsKey(record)) {
            return reference(namesByRecord.get(record));
        }
        String name = record.getSimpleName();
        for (int number = 2; namesByRecord.containsValue(name); number++) {
            name = record.getSimpleName() + number;
        }
        namesByRecord.put(record, name);
        return defineRecord(name, record, Map.of());
    }

    /**
     * Defines the schema of a Java record; returns a reference to it.
     *
     * @param replacements schemas by the name of a component, for components whose type only a contract knows
     */
    Map<String, Object> defineRecord(String name, Class<?> record, Map<String, Object> replacements) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            String member = component.getName();
            properties.put(member, replacements.getOrDefault(member, schemaOf(component.getGenericType())));
            if (component.getType() != Optional.class) {
                required.add(member);
            }
        }
        return define(name, JsonSchemas.objectOf(properties, required));
    }
}
