package org.tallystick.schema;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractId;
import org.tallystick.support.Experimental;

/**
 * A smart contract's interface (ABI) and state layout. It is stored on-chain, so clients can encode calls and decode results
 * without the contract's classes.
 *
 * @param contract the contract id
 * @param version the version, from 1
 * @param calls the calls, sorted by name, as are queries, events and reasons
 * @param queries the read-only queries
 * @param events the events that receipts can contain
 * @param reasons the revert reasons
 * @param tables the state tables, in order of their numbers, from 1
 * @param personal the records stored in attachments, sorted by name
 * @param labels display texts by language and path; see {@link org.tallystick.contract.Label}
 */
@Experimental
public record ContractSchema(
        ContractId contract,
        int version,
        List<Operation> calls,
        List<Operation> queries,
        List<RecordType> events,
        List<RecordType> reasons,
        List<Table> tables,
        List<PersonalRecord> personal,
        SortedMap<String, SortedMap<String, String>> labels) {
    /** The maximum number of records, types and enum values in a fully expanded schema. */
    public static final int MAX_PARTS = 100_000;

    /** A call or query and its result type. */
    public record Operation(RecordType type, FieldType answer) {}

    /**
     * A table of the state.
     *
     * @param name unique in the contract
     * @param key the type of the keys
     * @param value the type of the values
     * @param listed whether the state has an index of the keys
     * @param indexes secondary indexes of a listed table, at most 8: each has the paths of its fields, such as
     *     {@code value.author}
     */
    public record Table(String name, FieldType key, FieldType value, boolean listed, List<List<String>> indexes) {
        private static final int MAX_INDEXES = 8;
        private static final int MAX_INDEX_FIELDS = 8;
        private static final int MAX_INDEX_BYTES = 255;

        /** A table without indexes. */
        public Table(String name, FieldType key, FieldType value, boolean listed) {
            this(name, key, value, listed, List.of());
        }

        /** Checks the name and the indexes. */
        public Table {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(value, "value");
            if (!name.matches("[a-z][A-Za-z0-9]{0,47}")) {
                throw new IllegalArgumentException(
                        "a table's name is a-z, then at most 47 ASCII letters and digits, not " + name);
            }
            if (key.hasAddedFields()) {
                throw new IllegalArgumentException(
                        "the key of table " + name
                                + " has an @Added field, which would change the order of its entries; add the field to the value");
            }
            indexes = indexes.stream().map(List::copyOf).toList();
            if (!indexes.isEmpty() && !listed) {
                throw new IllegalArgumentException("the lookup " + name + " cannot have an index; use table(…)");
            } else if (indexes.size() > MAX_INDEXES || Set.copyOf(indexes).size() < indexes.size()) {
                throw new IllegalArgumentException(
                        "table " + name + " can have " + MAX_INDEXES + " indexes, none twice");
            }
            for (List<String> fields : indexes) {
                requireIndexable(new Table(name, key, value, listed), fields);
            }
        }

        private static void requireIndexable(Table table, List<String> fields) {
            if (fields.isEmpty()
                    || fields.size() > MAX_INDEX_FIELDS
                    || Set.copyOf(fields).size() < fields.size()) {
                throw new IllegalArgumentException(
                        "an index of table " + table.name + " needs 1 to " + MAX_INDEX_FIELDS + " fields, none twice");
            }
            long size = 0;
            for (String path : fields) {
                FieldType type = IndexedField.of(table, path).type();
                if (type.hasAddedFields()) {
                    throw new IllegalArgumentException("an index of table " + table.name + " contains all of " + path
                            + ", which therefore cannot have an @Added field; add the field to another record");
                }
                size += type.hasDefaultLimit() ? 0 : type.maxSize(); // the index abbreviates such a field
            }
            if (size > MAX_INDEX_BYTES) {
                throw new IllegalArgumentException(
                        "the index " + fields + " of table " + table.name + " can have " + size + " bytes; at most "
                                + MAX_INDEX_BYTES + " are possible: give its texts a lower @MaxBytes");
            }
        }

        /** Returns a copy with an additional index. */
        public Table withIndex(List<String> fields) {
            return new Table(
                    name,
                    key,
                    value,
                    listed,
                    Stream.concat(indexes.stream(), Stream.of(fields)).toList());
        }
    }

    /**
     * The record type stored in an attachment. Fields of type {@code Attachment<Name>} refer to it by name.
     *
     * @param type the record's fields; blobs have type {@link FieldType.Basic#NOTHING}, as their bytes are not part of the
     *     value
     * @param retentionClass the retention class name
     * @param blobs the names of the blob fields, in field order
     */
    public record PersonalRecord(RecordType type, String retentionClass, List<String> blobs) {
        /** Checks that each blob is a field. */
        public PersonalRecord {
            Objects.requireNonNull(retentionClass, "retentionClass");
            blobs = List.copyOf(blobs);
            List<String> possible = type.fields().stream()
                    .filter(field -> field.type() == FieldType.Basic.NOTHING)
                    .map(RecordType.Field::name)
                    .filter(blobs::contains)
                    .toList();
            if (!possible.equals(blobs)) {
                throw new IllegalArgumentException(
                        "the blobs of " + type.name() + " are fields of the type nothing, in their order");
            }
        }

        /** Whether a field is a blob (bytes of any length). All other fields are stored as JSON. */
        public boolean isBlob(String field) {
            return blobs.contains(field);
        }
    }

    /** Copies the lists. */
    public ContractSchema {
        calls = List.copyOf(calls);
        queries = List.copyOf(queries);
        events = List.copyOf(events);
        reasons = List.copyOf(reasons);
        tables = List.copyOf(tables);
        personal = List.copyOf(personal);
        labels = new TreeMap<>(labels);
    }

    /** Returns a copy without labels, which is all that determines the encoding of calls, state and events. */
    public ContractSchema withoutLabels() {
        return new ContractSchema(
                contract, version, calls, queries, events, reasons, tables, personal, new TreeMap<>());
    }

    /** Looks up a personal record by its name, or by a type name such as {@code Attachment<Name>}. */
    public Optional<PersonalRecord> personalRecord(String name) {
        return personal.stream()
                .filter(record -> name.equals(record.type().name())
                        || name.equals("Attachment<" + record.type().name() + ">"))
                .findFirst();
    }

    /** Returns the canonical JSON, as specified in {@code ledger-core/docs/reference/formats.md}. */
    public String toJson() {
        return SchemaJson.print(this);
    }

    /** Reads {@link #toJson}. */
    public static ContractSchema parse(String json) throws MalformedException {
        return parse(json, parts -> {});
    }

    /**
     * Parses untrusted JSON with metering. Types reference each other, so a short text can expand to a large schema.
     *
     * @param work receives the number of parts about to be created, and may throw to abort. A part is each use of a record, a
     *     type, an enum value, or 64 characters of a unit
     */
    public static ContractSchema parse(String json, IntConsumer work) throws MalformedException {
        return SchemaJson.parse(json, work);
    }

    /** Returns the label for a path in the given language, falling back to English. */
    public Optional<String> label(String path, String language) {
        return labelIn(language, path).or(() -> labelIn("en", path));
    }

    private Optional<String> labelIn(String language, String path) {
        return Optional.ofNullable(labels.get(language)).map(texts -> texts.get(path));
    }
}
