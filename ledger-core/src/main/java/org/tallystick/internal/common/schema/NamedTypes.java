package org.tallystick.internal.common.schema;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** The records and enums of a schema by name, wherever they are used. */
final class NamedTypes {
    private final SortedMap<String, FieldType> byName = new TreeMap<>();
    private final SortedSet<String> ambiguous = new TreeSet<>();

    NamedTypes(ContractSchema schema) {
        Stream.concat(schema.calls().stream(), schema.queries().stream()).forEach(operation -> {
            add(operation.type());
            add(operation.answer());
        });
        schema.events().forEach(this::add);
        schema.reasons().forEach(this::add);
        for (ContractSchema.Table table : schema.tables()) {
            add(table.key());
            add(table.value());
        }
        schema.personal().forEach(personal -> add(personal.type()));
    }

    /** Each value is a {@link RecordType} or a {@link FieldType.Choice}. */
    SortedMap<String, FieldType> byName() {
        return byName;
    }

    /** Returns the names that refer to more than one type. */
    SortedSet<String> ambiguous() {
        return ambiguous;
    }

    static List<String> names(List<RecordType> records) {
        return records.stream().map(RecordType::name).toList();
    }

    private void add(FieldType type) {
        if (type instanceof FieldType.Choice choice) {
            define(choice.name(), choice);
        } else if (!(type instanceof RecordType record) || define(record.name(), record)) {
            type.parts().forEach(this::add);
        }
    }

    /** Returns whether the name is new. */
    private boolean define(String name, FieldType type) {
        FieldType known = byName.putIfAbsent(name, type);
        if (known != null && !known.equals(type)) {
            ambiguous.add(name);
        }
        return known == null;
    }
}
