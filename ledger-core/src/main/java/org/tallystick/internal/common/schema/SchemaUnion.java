package org.tallystick.internal.common.schema;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Merges the schemas of all versions of a contract into one that can read data written by any of them. Relies on the
 * {@link SchemaEvolution} rule that the latest type with a name can read all values of its predecessors.
 */
public final class SchemaUnion {
    private final List<ContractSchema> versions;
    private final Map<String, FieldType> latest = new HashMap<>();
    private final Map<String, RecordType> renewed = new HashMap<>();
    private final Map<String, Integer> partsByRecord = new HashMap<>();

    /** Running count of fully expanded records and fields. Merging small schemas can multiply their sizes. */
    private int parts;

    private SchemaUnion(List<ContractSchema> versions) {
        this.versions = versions;
        versions.forEach(version -> latest.putAll(new NamedTypes(version).byName()));
    }

    /** Returns the last schema with the definitions dropped since the earlier ones, which are given oldest first. */
    public static ContractSchema of(List<ContractSchema> earlier, ContractSchema last) {
        if (earlier.isEmpty()) {
            return last;
        }
        List<ContractSchema> versions = new ArrayList<>(earlier);
        versions.add(last);
        SchemaUnion union = new SchemaUnion(versions);
        return new ContractSchema(
                last.contract(),
                last.version(),
                union.operations(ContractSchema::calls),
                union.operations(ContractSchema::queries),
                union.records(ContractSchema::events),
                union.records(ContractSchema::reasons),
                last.tables(), // no table is ever dropped
                union.personal(),
                union.labels());
    }

    /** Returns whether an earlier version adds nothing to a compatible later one. Calls, queries and tables are never dropped. */
    public static boolean covers(ContractSchema later, ContractSchema earlier) {
        return droppableNames(later).containsAll(droppableNames(earlier));
    }

    private static Set<String> droppableNames(ContractSchema schema) {
        Set<String> names = new HashSet<>();
        schema.events().forEach(event -> names.add("event " + event.name()));
        schema.reasons().forEach(reason -> names.add("reason " + reason.name()));
        schema.personal()
                .forEach(record -> names.add("personal " + record.type().name()));
        schema.labels()
                .forEach((language, texts) ->
                        texts.keySet().forEach(path -> names.add("label " + language + " " + path)));
        return names;
    }

    private List<Operation> operations(Function<ContractSchema, List<Operation>> part) {
        return latestOf(part, Operation::type).stream()
                .map(operation -> new Operation(renew(operation.type()), renew(operation.answer())))
                .toList();
    }

    private List<RecordType> records(Function<ContractSchema, List<RecordType>> part) {
        return latestOf(part, type -> type).stream().map(this::renew).toList();
    }

    private List<PersonalRecord> personal() {
        return latestOf(ContractSchema::personal, PersonalRecord::type).stream()
                .map(record -> new PersonalRecord(renew(record.type()), record.retentionClass(), record.blobs()))
                .toList();
    }

    /** Returns the entries of all versions sorted by name, keeping the latest for each name. */
    private <T> List<T> latestOf(Function<ContractSchema, List<T>> part, Function<T, RecordType> typeOf) {
        SortedMap<String, T> byName = new TreeMap<>();
        for (ContractSchema version : versions) {
            part.apply(version).forEach(entry -> byName.put(typeOf.apply(entry).name(), entry));
        }
        return List.copyOf(byName.values());
    }

    private SortedMap<String, SortedMap<String, String>> labels() {
        SortedMap<String, SortedMap<String, String>> labels = new TreeMap<>();
        for (ContractSchema version : versions) {
            version.labels()
                    .forEach((language, texts) -> labels.computeIfAbsent(language, unused -> new TreeMap<>())
                            .putAll(texts));
        }
        return labels;
    }

    /** Resolves each name in a type to its latest definition: a dropped event may contain an enum that has since grown. */
    private FieldType renew(FieldType type) {
        if (type instanceof FieldType.Maybe maybe) {
            return new FieldType.Maybe(renew(maybe.of()));
        } else if (type instanceof FieldType.Sequence list) {
            return new FieldType.Sequence(renew(list.of()), list.maxItems());
        } else if (type instanceof FieldType.SetOf set) {
            return new FieldType.SetOf(renew(set.of()), set.maxItems());
        } else if (type instanceof FieldType.MapOf map) {
            return new FieldType.MapOf(renew(map.key()), renew(map.value()), map.maxItems());
        } else if (type instanceof FieldType.Variant variant) {
            return new FieldType.Variant(
                    variant.options().stream().map(this::renew).toList());
        } else if (type instanceof FieldType.Choice choice) {
            return latest.get(choice.name()) instanceof FieldType.Choice grown ? grown : choice;
        }
        return type instanceof RecordType record ? renew(record) : type;
    }

    private RecordType renew(RecordType type) {
        RecordType record = latest.get(type.name()) instanceof RecordType last ? last : type;
        RecordType known = renewed.putIfAbsent(type.name(), record); // register first to prevent infinite recursion
        if (known != null) {
            count(partsByRecord.getOrDefault(type.name(), 1));
            return known;
        }
        int partsBefore = parts;
        count(1 + record.fields().size());
        List<RecordType.Field> fields = record.fields().stream()
                .map(field -> new RecordType.Field(
                        field.name(), renew(field.type()), field.published(), field.unit(), field.added()))
                .toList();
        RecordType made = new RecordType(record.name(), fields);
        renewed.put(made.name(), made);
        partsByRecord.put(made.name(), parts - partsBefore);
        return made;
    }

    private void count(int more) {
        parts += more;
        if (parts > ContractSchema.MAX_PARTS) {
            throw new IllegalArgumentException(
                    "written out in full, the types have more than " + ContractSchema.MAX_PARTS + " parts");
        }
    }
}
