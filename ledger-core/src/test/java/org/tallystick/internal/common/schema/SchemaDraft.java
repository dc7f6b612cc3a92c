package org.tallystick.internal.common.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Writes a schema of the contract {@code till} by hand. */
final class SchemaDraft {
    static final ContractId TILL = new ContractId("till");

    private final List<ContractSchema.Operation> calls = new ArrayList<>();
    private final List<ContractSchema.Operation> queries = new ArrayList<>();
    private final List<RecordType> events = new ArrayList<>();
    private final List<RecordType> reasons = new ArrayList<>();
    private final List<ContractSchema.Table> tables = new ArrayList<>();
    private final List<ContractSchema.PersonalRecord> personal = new ArrayList<>();
    private final SortedMap<String, SortedMap<String, String>> labels = new TreeMap<>();

    static SchemaDraft schema() {
        return new SchemaDraft();
    }

    static RecordType record(String name, RecordType.Field... fields) {
        return new RecordType(name, List.of(fields));
    }

    static RecordType.Field field(String name, FieldType type) {
        return new RecordType.Field(name, type, false, Optional.empty());
    }

    static FieldType.Choice choice(String name, String... values) {
        return new FieldType.Choice(name, List.of(values));
    }

    static FieldType.Variant oneOf(RecordType... options) {
        return new FieldType.Variant(List.of(options));
    }

    SchemaDraft call(RecordType call, FieldType answer) {
        calls.add(new ContractSchema.Operation(call, answer));
        return this;
    }

    SchemaDraft query(RecordType query, FieldType answer) {
        queries.add(new ContractSchema.Operation(query, answer));
        return this;
    }

    SchemaDraft event(RecordType event) {
        events.add(event);
        return this;
    }

    SchemaDraft reason(RecordType reason) {
        reasons.add(reason);
        return this;
    }

    SchemaDraft table(String name, FieldType key, FieldType value) {
        tables.add(new ContractSchema.Table(name, key, value, true));
        return this;
    }

    SchemaDraft personal(RecordType record, String retentionClass, String... blobs) {
        personal.add(new ContractSchema.PersonalRecord(record, retentionClass, List.of(blobs)));
        return this;
    }

    SchemaDraft label(String language, String path, String text) {
        labels.computeIfAbsent(language, unused -> new TreeMap<>()).put(path, text);
        return this;
    }

    ContractSchema version(int version) {
        return new ContractSchema(TILL, version, calls, queries, events, reasons, tables, personal, labels);
    }
}
