package org.tallystick.projection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.Projection.Row;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * A table or event log in the database. Beside its columns it has {@code row_key} and {@code row_value}, as the ledger has them.
 *
 * @param name in the database
 * @param log whether it has events
 * @param decoder empty for the log of other events, and for a table that no active schema has
 * @param fields of the active schema; those beyond the limit of columns have none
 * @param columns the names of all its columns by {@link SqlColumn#id()}, also of those that the active schema lacks
 */
record SqlTable(
        String name,
        boolean log,
        Optional<SchemaDecoder> decoder,
        List<SqlColumn> fields,
        Map<String, String> columns) {
    /** The id of the log for events that have no schema on this node. */
    static final String OTHER_EVENTS = "";

    static final SqlColumn OTHER_CONTRACT = new SqlColumn("value.contract", new FieldType.Text(64));
    static final SqlColumn OTHER_NAME = new SqlColumn("value.name", new FieldType.Text(64));

    /** The table or event of a contract that a row comes from. */
    record Source(String contract, String name) {
        /** The id of its table. */
        String id() {
            return contract + "/" + name;
        }
    }

    /** Whether the id denotes an event table. Event names start with a capital letter; state table names do not. */
    static boolean isLog(String id) {
        return id.equals(OTHER_EVENTS) || Character.isUpperCase(id.charAt(id.lastIndexOf('/') + 1));
    }

    /** Whether the table has only its name so far, and is created for its first row; see {@link EagerTables}. */
    boolean isDeferred() {
        return decoder.isPresent() && columns.isEmpty();
    }

    /** Decodes a row's fields into JDBC values, keyed by {@link SqlColumn#id()}; absent values are omitted. */
    Map<String, Object> decode(Source source, Row row) throws MalformedException {
        Map<String, Object> values = new HashMap<>();
        SqlColumn.HEIGHT.put(row.height(), values);
        row.time().ifPresent(time -> SqlColumn.TIME.put(time, values));
        row.transaction().ifPresent(id -> SqlColumn.TRANSACTION.put(id, values));
        row.sender().ifPresent(sender -> SqlColumn.SENDER.put(sender, values));
        if (decoder.isEmpty()) {
            OTHER_CONTRACT.put(source.contract(), values);
            OTHER_NAME.put(source.name(), values);
        } else if (log) {
            RecordValue event = decoder.get()
                    .event(new ContractEvent(new ContractId(source.contract()), source.name(), row.value()));
            SqlColumn.flatten("value", event.type(), event, values);
        } else {
            SchemaDecoder.Entry entry =
                    decoder.get().entry(row.key(), Optional.of(row.value())).orElseThrow();
            SqlColumn.flatten("key", entry.table().key(), entry.key(), values);
            SqlColumn.flatten("value", entry.table().value(), entry.value().orElseThrow(), values);
        }
        return values;
    }

    /** The names of all columns, the primary key first. */
    List<String> columnNames() {
        List<String> names = new ArrayList<>(List.of("row_key", "row_value"));
        names.addAll(columns.values());
        return names;
    }

    /** The values of a row in the order of {@link #columnNames()}. */
    List<Object> values(Source source, Row row) throws MalformedException {
        Map<String, Object> decoded = decode(source, row);
        List<Object> values =
                new ArrayList<>(List.of(row.key().toArray(), row.value().toArray()));
        columns.keySet().forEach(id -> values.add(decoded.get(id)));
        return values;
    }

    /**
     * Resolves a filter or sort path. Returns several fields if a variant's records declare it with different types.
     *
     * @throws IllegalArgumentException if no field matches
     */
    List<SqlColumn> fieldsAt(String path) {
        List<SqlColumn> found = fields.stream()
                .filter(field -> field.isExact() && field.path().equals(path))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("there is no field " + path + "; there are "
                    + fields.stream().map(SqlColumn::path).distinct().toList());
        }
        return found;
    }

    /** Returns a field's column name; empty for fields beyond the column limit. */
    Optional<String> columnOf(SqlColumn field) {
        return Optional.ofNullable(columns.get(field.id()));
    }
}
