package org.tallystick.internal.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.ValueJson;

/** Reads values from JSON in the format that {@link ValueJson} writes. */
public final class JsonValueReader {
    private JsonValueReader() {}

    /** Reads a value. Text and byte lengths are checked later, during encoding. */
    public static Object read(FieldType type, JsonNode json) throws MalformedException {
        if (type instanceof RecordType record) {
            return record(record, json);
        } else if (type instanceof FieldType.Variant variant) {
            return record(optionNamedIn(json, variant), json);
        } else if (type instanceof FieldType.Maybe maybe) {
            return json.isNull() ? Optional.empty() : Optional.of(read(maybe.of(), json));
        } else if (type instanceof FieldType.Sequence list) {
            List<Object> items = new ArrayList<>();
            for (JsonNode item : json.list(list.maxItems())) {
                items.add(read(list.of(), item));
            }
            return items;
        }
        boolean isUnquoted =
                type instanceof FieldType.Basic && (json.value() instanceof Long || json.value() instanceof Boolean);
        return json.create(() -> ValueJson.parse(type, isUnquoted ? json.value().toString() : json.text()));
    }

    /** Resolves the record type named in an object. The name is optional if there is only one candidate. */
    private static RecordType optionNamedIn(JsonNode json, FieldType.Variant variant) throws MalformedException {
        JsonNode name = json.members().get(ValueJson.TYPE);
        if (name == null && variant.options().size() == 1) {
            return variant.options().get(0);
        }
        for (RecordType option : variant.options()) {
            if (name != null && option.name().equals(name.text())) {
                return option;
            }
        }
        throw json.error(ValueJson.TYPE + " is one of "
                + variant.options().stream().map(RecordType::name).toList());
    }

    private static RecordValue record(RecordType type, JsonNode json) throws MalformedException {
        List<String> names = type.fields().stream().map(RecordType.Field::name).toList();
        for (Map.Entry<String, JsonNode> member : json.members().entrySet()) {
            if (!names.contains(member.getKey()) && !member.getKey().equals(ValueJson.TYPE)) {
                throw member.getValue().error(type.name() + " has only the fields " + names);
            }
        }
        List<Object> values = new ArrayList<>();
        for (RecordType.Field field : type.fields()) {
            JsonNode member = json.members().get(field.name());
            if (member == null && !(field.type() instanceof FieldType.Maybe)) {
                throw json.error(field.name() + " is missing; " + type.name() + " has the fields " + names);
            }
            values.add(member == null ? Optional.empty() : read(field.type(), member));
        }
        return new RecordValue(type, values);
    }
}
