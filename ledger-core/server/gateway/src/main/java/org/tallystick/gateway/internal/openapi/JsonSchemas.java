package org.tallystick.gateway.internal.openapi;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.internal.common.codec.TimeFields;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.schema.FieldType;

/** Builds JSON Schemas (draft 2020-12) as plain maps. */
final class JsonSchemas {
    /** Accepts every value. */
    static final Map<String, Object> ANY = Map.of();

    static final Map<String, Object> STRING = ofType("string").build();
    static final Map<String, Object> BINARY =
            ofType("string").and("format", "binary").build();
    static final Map<String, Object> BASE64 =
            ofType("string").and("format", "byte").build();

    private JsonSchemas() {}

    /** Starts a schema, to which the caller adds further keywords. */
    static JsonMembers ofType(String type) {
        return JsonMembers.of("type", type);
    }

    static Map<String, Object> arrayOf(Map<String, Object> items) {
        return ofType("array").and("items", items).build();
    }

    /** For a member that can be absent. Generated Java turns an absent list into an empty one, unless it may be null. */
    static Map<String, Object> optional(Map<String, Object> schema) {
        Map<String, Object> copy = new LinkedHashMap<>(schema);
        copy.replace("type", "array", List.of("array", "null"));
        if (copy.containsKey("maxProperties")) { // likewise for a map
            copy.put("type", List.of("object", "null"));
        }
        return copy;
    }

    static JsonMembers enumOf(List<?> constants) {
        return ofType("string").and("enum", constants);
    }

    static Map<String, Object> oneOf(List<Map<String, Object>> options) {
        return Map.of("oneOf", options);
    }

    /** A string that fully matches a regular expression. */
    static Map<String, Object> matching(String pattern) {
        return ofType("string").and("pattern", "^" + pattern + "$").build();
    }

    static Map<String, Object> objectOf(Map<String, Object> properties, List<String> required) {
        JsonMembers schema = ofType("object").and("properties", properties);
        if (!required.isEmpty()) {
            schema.and("required", required);
        }
        return schema.build();
    }

    /** Returns the schema of a basic type, as {@link ValueJson} encodes it. */
    static Map<String, Object> of(FieldType.Basic type) {
        return switch (type) {
            case NOTHING -> ANY;
            case BOOLEAN -> ofType("boolean").build();
            case INT -> ofType("integer").and("format", "int32").build();
            case LONG -> matching("-?[0-9]+");
            case AMOUNT -> matching("[0-9]+");
            case INSTANT ->
                ofType("string")
                        .and("description", "RFC 3339; Unix milliseconds outside the years 1 to 9999")
                        .build();
            // With the format "date", generated JavaScript would use a Date, whose day depends on the time zone.
            case DATE -> matching(TimeFields.MONTH + "-[0-9]{2}");
            case MONTH -> matching(TimeFields.MONTH);
            case DURATION -> matching(TimeFields.DURATION); // the format "duration" has neither sign nor fraction
            case DECIMAL -> matching("-?[0-9]{1,20}([.][0-9]{1,18})?");
            case UUID -> matching("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
            case HASH, ACCOUNT -> matching("[0-9a-f]{64}");
            case KEY -> matching("ed25519:[0-9a-f]{64}");
            case SIGNATURE -> matching("ed25519:[0-9a-f]{64}:[0-9a-f]{128}");
        };
    }
}
