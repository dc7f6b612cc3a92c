package org.tallystick.schema;

import static org.tallystick.codec.JsonText.object;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.ContractSchema.Table;

/** The JSON format of a schema. Records and enums are defined once, by name, under {@code types}. */
final class SchemaJson {
    private static final int MAX_ITEMS = 10_000;
    private static final int MAX_DEPTH = 16;

    /** Unit strings have no length limit of their own, so this many characters count as one part. */
    private static final int UNIT_CHARACTERS_PER_PART = 64;

    private final SortedMap<String, Object> types = new TreeMap<>();

    private SchemaJson() {}

    static String print(ContractSchema schema) {
        SchemaJson json = new SchemaJson();
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("contract", schema.contract().name());
        all.put("version", schema.version());
        all.put("calls", json.operations(schema.calls()));
        all.put("queries", json.operations(schema.queries()));
        all.put("events", schema.events().stream().map(json::define).toList());
        all.put("reasons", schema.reasons().stream().map(json::define).toList());
        all.put("tables", schema.tables().stream().map(json::table).toList());
        if (!schema.personal().isEmpty()) {
            all.put("personal", schema.personal().stream().map(json::personal).toList());
        }
        all.put("types", json.types);
        all.put("labels", schema.labels());
        return JsonText.print(all);
    }

    private List<Object> operations(List<Operation> operations) {
        return operations.stream()
                .<Object>map(operation -> object("name", define(operation.type()), "answer", type(operation.answer())))
                .toList();
    }

    private Object table(Table table) {
        Map<String, Object> members = object(
                "name", table.name(), "key", type(table.key()), "value", type(table.value()), "listed", table.listed());
        if (!table.indexes().isEmpty()) {
            members.put("indexes", table.indexes());
        }
        return members;
    }

    private Object personal(PersonalRecord record) {
        return object(
                "name", define(record.type()), "retentionClass", record.retentionClass(), "blobs", record.blobs());
    }

    /** Adds a record's fields to {@link #types}, and returns the name by which the schema refers to it. */
    private String define(RecordType record) {
        List<Object> fields = new ArrayList<>();
        for (RecordType.Field field : record.fields()) {
            Map<String, Object> entry = object("name", field.name());
            entry.putAll(type(field.type()));
            if (field.published()) {
                entry.put("published", true);
            }
            field.unit().ifPresent(unit -> entry.put("unit", unit));
            if (field.added()) {
                entry.put("added", true);
            }
            fields.add(entry);
        }
        types.put(record.name(), fields);
        return record.name();
    }

    private Map<String, Object> type(FieldType type) {
        if (type instanceof FieldType.Text text) {
            return object("type", "text", "max", text.maxBytes());
        } else if (type instanceof FieldType.Data data) {
            return object("type", "bytes", "max", data.maxBytes());
        } else if (type instanceof FieldType.Maybe maybe) {
            return object("type", "optional", "of", type(maybe.of()));
        } else if (type instanceof FieldType.Sequence sequence) {
            return object("type", "list", "of", type(sequence.of()), "max", sequence.maxItems());
        } else if (type instanceof FieldType.SetOf set) {
            return object("type", "set", "of", type(set.of()), "max", set.maxItems());
        } else if (type instanceof FieldType.MapOf map) {
            return object("type", "map", "key", type(map.key()), "of", type(map.value()), "max", map.maxItems());
        } else if (type instanceof FieldType.Variant variant) {
            return object(
                    "type",
                    "named",
                    "of",
                    variant.options().stream().map(this::define).toList());
        } else if (type instanceof FieldType.Choice choice) {
            types.put(choice.name(), choice.values());
            return object("type", choice.name());
        } else if (type instanceof RecordType record) {
            return object("type", define(record));
        }
        return object("type", type.toString());
    }

    static ContractSchema parse(String json, IntConsumer work) throws MalformedException {
        Map<String, JsonNode> all = JsonText.parse(json).members();
        Reader reader = new Reader(member(all, "types").members(), work);
        SortedMap<String, SortedMap<String, String>> labels = new TreeMap<>();
        for (var language : member(all, "labels").members().entrySet()) {
            SortedMap<String, String> texts = new TreeMap<>();
            for (var text : language.getValue().members().entrySet()) {
                texts.put(text.getKey(), text.getValue().text());
            }
            labels.put(language.getKey(), texts);
        }
        ContractSchema schema = member(all, "contract")
                .create(() -> new ContractSchema(
                        new ContractId(member(all, "contract").text()),
                        member(all, "version").natural(),
                        reader.operations(member(all, "calls")),
                        reader.operations(member(all, "queries")),
                        reader.records(member(all, "events")),
                        reader.records(member(all, "reasons")),
                        reader.tables(member(all, "tables")),
                        all.containsKey("personal") ? reader.personal(all.get("personal")) : List.of(),
                        labels));
        if (!schema.toJson().equals(json)) {
            throw new MalformedException("the schema is not in canonical format");
        }
        return schema;
    }

    private static JsonNode member(Map<String, JsonNode> members, String name) throws MalformedException {
        JsonNode found = members.get(name);
        if (found == null) {
            throw new MalformedException("a schema needs the name " + name + "; it has " + members.keySet());
        }
        return found;
    }

    /** Resolves types by name. */
    private static final class Reader {
        private final Map<String, JsonNode> types;
        private final IntConsumer work;
        private int parts; // bounded, as a few types that use one another can expand exponentially

        Reader(Map<String, JsonNode> types, IntConsumer work) {
            this.work = work;
            this.types = types;
        }

        List<Operation> operations(JsonNode list) throws MalformedException {
            List<Operation> operations = new ArrayList<>();
            for (JsonNode item : list.list(MAX_ITEMS)) {
                operations.add(new Operation(
                        record(member(item.members(), "name"), 0), type(member(item.members(), "answer"), 0)));
            }
            return operations;
        }

        List<Table> tables(JsonNode list) throws MalformedException {
            List<Table> tables = new ArrayList<>();
            for (JsonNode item : list.list(MAX_ITEMS)) {
                Map<String, JsonNode> members = item.members();
                tables.add(new Table(
                        member(members, "name").text(),
                        type(member(members, "key"), 0),
                        type(member(members, "value"), 0),
                        member(members, "listed").booleanValue(),
                        members.containsKey("indexes") ? indexes(members.get("indexes")) : List.of()));
            }
            return tables;
        }

        private static List<List<String>> indexes(JsonNode list) throws MalformedException {
            List<List<String>> indexes = new ArrayList<>();
            for (JsonNode index : list.list(MAX_ITEMS)) {
                List<String> fields = new ArrayList<>();
                for (JsonNode field : index.list(RecordType.MAX_FIELDS)) {
                    fields.add(field.text());
                }
                indexes.add(fields);
            }
            return indexes;
        }

        List<PersonalRecord> personal(JsonNode list) throws MalformedException {
            List<PersonalRecord> records = new ArrayList<>();
            for (JsonNode item : list.list(MAX_ITEMS)) {
                Map<String, JsonNode> members = item.members();
                records.add(new PersonalRecord(
                        record(member(members, "name"), 0),
                        member(members, "retentionClass").text(),
                        texts(member(members, "blobs").list(RecordType.MAX_FIELDS))));
            }
            return records;
        }

        List<RecordType> records(JsonNode names) throws MalformedException {
            return records(names, 0);
        }

        private List<RecordType> records(JsonNode names, int depth) throws MalformedException {
            List<RecordType> records = new ArrayList<>();
            for (JsonNode name : names.list(MAX_ITEMS)) {
                records.add(record(name, depth));
            }
            return records;
        }

        private RecordType record(JsonNode name, int depth) throws MalformedException {
            if (depth > MAX_DEPTH) {
                throw name.error("types are nested more than " + MAX_DEPTH + " deep");
            }
            count(name, 1);
            List<RecordType.Field> fields = new ArrayList<>();
            for (JsonNode item : member(types, name.text()).list(RecordType.MAX_FIELDS)) {
                Map<String, JsonNode> members = item.members();
                Optional<String> unit = members.containsKey("unit")
                        ? Optional.of(members.get("unit").text())
                        : Optional.empty();
                unit.ifPresent(text -> work.accept(text.length() / UNIT_CHARACTERS_PER_PART));
                fields.add(new RecordType.Field(
                        member(members, "name").text(),
                        type(item, depth + 1),
                        members.containsKey("published"),
                        unit,
                        members.containsKey("added")));
            }
            return new RecordType(name.text(), fields);
        }

        private FieldType type(JsonNode node, int depth) throws MalformedException {
            count(node, 1);
            Map<String, JsonNode> members = node.members();
            JsonNode name = member(members, "type");
            return switch (name.text()) {
                case "text" -> new FieldType.Text(member(members, "max").natural());
                case "bytes" -> new FieldType.Data(member(members, "max").natural());
                case "optional" -> new FieldType.Maybe(type(member(members, "of"), depth));
                case "list" ->
                    new FieldType.Sequence(
                            type(member(members, "of"), depth),
                            member(members, "max").natural());
                case "set" ->
                    new FieldType.SetOf(
                            type(member(members, "of"), depth),
                            member(members, "max").natural());
                case "map" ->
                    new FieldType.MapOf(
                            type(member(members, "key"), depth),
                            type(member(members, "of"), depth),
                            member(members, "max").natural());
                case "named" -> new FieldType.Variant(records(member(members, "of"), depth));
                default -> named(name, depth);
            };
        }

        /**
         * Resolves a basic type, or a record or enum defined in the schema. Enums are arrays of strings, records arrays of
         * objects.
         */
        private FieldType named(JsonNode name, int depth) throws MalformedException {
            if (!types.containsKey(name.text())) {
                return name.create(() -> FieldType.Basic.valueOf(name.text().toUpperCase(Locale.ROOT)));
            }
            List<JsonNode> items = types.get(name.text()).list(MAX_ITEMS);
            if (items.isEmpty() || items.get(0).value() instanceof Map) {
                return record(name, depth);
            }
            count(name, items.size());
            return new FieldType.Choice(name.text(), texts(items));
        }

        private void count(JsonNode at, int more) throws MalformedException {
            work.accept(more);
            parts += more;
            if (parts > ContractSchema.MAX_PARTS) {
                throw at.error("when expanded, the types have more than " + ContractSchema.MAX_PARTS + " parts");
            }
        }

        private static List<String> texts(List<JsonNode> items) throws MalformedException {
            List<String> values = new ArrayList<>();
            for (JsonNode item : items) {
                values.add(item.text());
            }
            return values;
        }
    }
}
