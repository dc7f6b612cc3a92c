package org.tallystick.gateway.internal.openapi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.internal.common.contract.PersonalParts;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * The schemas of one contract's types. Not thread-safe.
 *
 * <p>Generated clients must compile regardless of the names that a contract uses. Each type name therefore starts with the
 * contract's name and ends with a suffix for its kind, such as {@code Record}. This avoids collisions with language and
 * generator types; {@link GeneratedNames} avoids collisions within the document.
 */
final class ContractTypes {
    /** A JSON Schema keyword, and also the member in which a generated class stores additional properties. */
    private static final String ADDITIONAL_PROPERTIES = "additionalProperties";

    private final String contract;
    private final SchemaComponents components;
    private final GeneratedNames typeNames;
    private final Map<TypeAndKind, Map<String, Object>> references = new HashMap<>();

    /** A record can be described twice: as a {@code Record}, and with its name inside as a variant's {@code Option}. */
    private record TypeAndKind(FieldType type, String kind) {}

    /** @param typeNames shared by all contracts of the document */
    ContractTypes(String contract, SchemaComponents components, GeneratedNames typeNames) {
        this.contract = contract;
        this.components = components;
        this.typeNames = typeNames;
    }

    /** Returns the prefix of the generated names for a member of this contract, such as {@code TokenIssue}. */
    String stemOf(String member) {
        return GeneratedNames.pascalCase(contract + " " + member);
    }

    /** The schema of what {@link ValueJson} writes for a type. */
    Map<String, Object> schemaOf(FieldType type) {
        if (type instanceof RecordType record) {
            return recordSchema(record);
        } else if (type instanceof FieldType.Variant variant) {
            return variantSchema(variant);
        } else if (type instanceof FieldType.Maybe maybe) { // its record does not list it as required
            return JsonSchemas.optional(schemaOf(maybe.of()));
        } else if (type.isCollection()) {
            return collectionSchema(type, /* isInner= */ false);
        } else if (type instanceof FieldType.Choice choice) {
            return defineOnce(choice, choice.name(), "Choice", () -> choiceSchema(choice));
        } else if (type instanceof FieldType.Text text) {
            return JsonSchemas.ofType("string")
                    .and("maxLength", text.maxBytes())
                    .build();
        } else if (type instanceof FieldType.Basic basic) {
            return JsonSchemas.of(basic);
        }
        return JsonSchemas.matching("[0-9a-f]*"); // bytes
    }

    /** The schema of the JSON with which a personal record is deposited. Generated clients would garble a form. */
    Map<String, Object> personalSchema(PersonalRecord personal) {
        RecordType record = personal.type();
        if (!canBeClass(record, fieldNames(record))) {
            return plainObject(List.of(record), ContractTypes::fieldNames);
        }
        Map<String, Object> files = new LinkedHashMap<>();
        personal.blobs().forEach(name -> files.put(name, JsonSchemas.BASE64));
        return defineOnce(record, record.name(), "Record", () -> objectSchema(record, files));
    }

    /** A set is not declared with {@code uniqueItems}, as generated TypeScript would then use a class that JSON cannot hold. */
    private Map<String, Object> collectionSchema(FieldType type, boolean isInner) {
        if (type instanceof FieldType.Sequence list) {
            return arraySchema(list.maxItems(), itemSchema(list.of(), isInner)).build();
        } else if (type instanceof FieldType.SetOf set) {
            return arraySchema(set.maxItems(), itemSchema(set.of(), isInner))
                    .and("description", "A set: no item occurs twice")
                    .build();
        }
        FieldType.MapOf map = (FieldType.MapOf) type;
        if (map.hasScalarKeys()) {
            return JsonSchemas.ofType("object")
                    .and("maxProperties", map.maxItems())
                    .and(ADDITIONAL_PROPERTIES, itemSchema(map.value(), isInner))
                    .build();
        }
        JsonMembers entry = JsonSchemas.ofType("object").and("description", "A plain object with key and value");
        return arraySchema(map.maxItems(), entry.build())
                .and("description", "A map: no key occurs twice")
                .build();
    }

    private static JsonMembers arraySchema(int maxItems, Map<String, Object> item) {
        return JsonSchemas.ofType("array").and("maxItems", maxItems).and("items", item);
    }

    /**
     * Items are plain objects where classes would not work: generated TypeScript converts no item of an inner list, and generated
     * Java reads no absent variant.
     */
    private Map<String, Object> itemSchema(FieldType declared, boolean isInner) {
        boolean hasGaps = declared instanceof FieldType.Maybe;
        FieldType type = declared;
        while (type instanceof FieldType.Maybe maybe) {
            type = maybe.of();
        }
        Map<String, Object> item;
        if (type.isCollection()) {
            item = collectionSchema(type, /* isInner= */ true);
        } else if (type instanceof FieldType.Variant variant && (isInner || hasGaps)) {
            item = plainObject(variant.options(), ContractTypes::tagAndFieldNames);
        } else if (type instanceof RecordType record && isInner) {
            item = plainObject(List.of(record), ContractTypes::fieldNames);
        } else {
            item = schemaOf(type);
        }
        if (hasGaps) {
            item = JsonSchemas.oneOf(List.of(item, JsonSchemas.ofType("null").build()));
        }
        return item;
    }

    private Map<String, Object> recordSchema(RecordType record) {
        if (!canBeClass(record, fieldNames(record))) {
            return plainObject(List.of(record), ContractTypes::fieldNames);
        }
        return defineOnce(record, record.name(), "Record", () -> objectSchema(record, Map.of()));
    }

    /** One of several records. */
    private Map<String, Object> variantSchema(FieldType.Variant variant) {
        List<RecordType> options = variant.options();
        if (options.size() == 1) {
            return onlyOptionSchema(options.get(0));
        }
        boolean canBeClasses = options.stream().allMatch(option -> canBeClass(option, tagAndFieldNames(option)));
        if (options.isEmpty() || !canBeClasses) {
            return plainObject(options, ContractTypes::tagAndFieldNames);
        }
        List<Map<String, Object>> optionSchemas =
                options.stream().map(this::optionSchema).toList();
        String name = options.get(0).name() + "Or" + options.get(1).name();
        return defineOnce(variant, name, "Variant", () -> JsonSchemas.oneOf(optionSchemas));
    }

    /**
     * The only record of a table or sealed interface. Responses have its {@code _type} too, and generated Go and Java reject a member
     * that the schema does not allow. Where that name would clash with a field, the class takes it as an additional property.
     */
    private Map<String, Object> onlyOptionSchema(RecordType option) {
        if (canBeClass(option, tagAndFieldNames(option))) {
            return optionSchema(option);
        }
        List<String> members = new ArrayList<>(fieldNames(option));
        members.add(ADDITIONAL_PROPERTIES);
        if (!canBeClass(option, members)) {
            return plainObject(List.of(option), ContractTypes::tagAndFieldNames);
        }
        return defineOnce(option, option.name(), "Option", () -> {
            Map<String, Object> schema = new LinkedHashMap<>(objectSchema(option, Map.of()));
            schema.put(ADDITIONAL_PROPERTIES, true);
            return schema;
        });
    }

    /** Generated Go ignores the enum, and needs the pattern to distinguish two options with the same fields. */
    private Map<String, Object> optionSchema(RecordType option) {
        JsonMembers name = JsonSchemas.enumOf(List.of(option.name())).and("pattern", "^" + option.name() + "$");
        Map<String, Object> tag = Map.of(ValueJson.TYPE, name.build());
        return defineOnce(option, option.name(), "Option", () -> objectSchema(option, tag));
    }

    /** @param leading required properties that precede the fields, or in place of those with their names */
    private Map<String, Object> objectSchema(RecordType record, Map<String, Object> leading) {
        Map<String, Object> properties = new LinkedHashMap<>(leading);
        List<String> required = new ArrayList<>(leading.keySet());
        for (RecordType.Field field : record.fields()) {
            if (leading.containsKey(field.name())) {
                continue;
            }
            properties.put(field.name(), schemaOf(field.type()));
            if (!(field.type() instanceof FieldType.Maybe)) {
                required.add(field.name());
            }
        }
        return JsonSchemas.objectOf(properties, required);
    }

    private static boolean canBeClass(RecordType record, List<String> members) {
        return GeneratedNames.canBeFields(members)
                && record.fields().stream().noneMatch(ContractTypes::looksPresentWhenAbsent);
    }

    /** Generated TypeScript would find the inherited function of that name, and convert it as a record or list. */
    private static boolean looksPresentWhenAbsent(RecordType.Field field) {
        return GeneratedNames.INHERITED.contains(field.name())
                && field.type() instanceof FieldType.Maybe maybe
                && PersonalParts.isComposite(maybe.of());
    }

    /** For records whose members would clash in a generated class: clients pass a map or plain object instead. */
    private static Map<String, Object> plainObject(
            List<RecordType> records, Function<RecordType, List<String>> membersOf) {
        String forms = records.stream()
                .map(record -> record.name() + " with " + String.join(", ", membersOf.apply(record)))
                .collect(Collectors.joining("; or "));
        return JsonSchemas.ofType("object")
                .and("description", "A plain object: " + forms)
                .build();
    }

    private static List<String> fieldNames(RecordType record) {
        return record.fields().stream().map(RecordType.Field::name).toList();
    }

    private static List<String> tagAndFieldNames(RecordType option) {
        return Stream.concat(Stream.of(ValueJson.TYPE), fieldNames(option).stream())
                .toList();
    }

    /** Generators write constants in upper case. If two would then clash, the schema gives them distinct names. */
    private static Map<String, Object> choiceSchema(FieldType.Choice choice) {
        GeneratedNames constants = GeneratedNames.ofTypes();
        List<String> upperCase = choice.values().stream()
                .map(value -> value.toUpperCase(Locale.ROOT))
                .toList();
        List<String> distinct =
                upperCase.stream().map(name -> constants.reserve(name, "")).toList();
        JsonMembers schema = JsonSchemas.enumOf(choice.values());
        if (!distinct.equals(upperCase)) {
            schema.and("x-enum-varnames", distinct);
        }
        return schema.build();
    }

    /** A reference to the schema of a type, which is defined at its first use. */
    private Map<String, Object> defineOnce(
            FieldType type, String name, String kind, Supplier<Map<String, Object>> schema) {
        TypeAndKind key = new TypeAndKind(type, kind);
        if (!references.containsKey(key)) { // not computeIfAbsent: the schema defines the types of its fields
            String typeName = typeNames.reserve(stemOf(name), kind);
            references.put(key, components.define(typeName, schema.get()));
        }
        return references.get(key);
    }
}
