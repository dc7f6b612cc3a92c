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
import org.tallystick.internal.schema.IndexedField;
import org.tallystick.internal.schema.SchemaUnion;
import org.tallystick.internal.schema.Sentences;
import org.tallystick.model.ContractId;
import org.tallystick.model.Outcome;

/**
 * What can be called, asked and announced in a contract, and what its state holds. It is a value in the ledger's state, so a
 * client can encode calls and read answers without the contract's classes.
 *
 * @param contract the contract
 * @param version from 1
 * @param calls in the order of their names, as queries, events and reasons are
 * @param queries questions about the state
 * @param events what receipts can have
 * @param reasons why calls and queries revert
 * @param tables in the order of their numbers, from 1
 * @param personal the records that attachments hold, in the order of their names
 * @param labels what people read, by language and path: see {@link org.tallystick.contract.Label}
 */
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
    /** A call or query, and the type of its answer. */
    public record Operation(RecordType type, FieldType answer) {}

    /**
     * A table of the state.
     *
     * @param name unique in the contract
     * @param key the type of the keys
     * @param value the type of the values
     * @param listed whether the state has an index of the keys
     * @param indexes further orders of a listed table, at most 8: each has the paths of its fields, such as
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
            long size = fields.stream()
                    .mapToLong(path -> IndexedField.of(table, path).type().maxSize())
                    .sum();
            if (size > MAX_INDEX_BYTES) {
                throw new IllegalArgumentException(
                        "the index " + fields + " of table " + table.name + " can have " + size + " bytes; at most "
                                + MAX_INDEX_BYTES + " are possible: give its texts a lower @MaxBytes");
            }
        }

        /** The same table with one more index. */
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
     * The record that an attachment holds. A field of the type {@code Attachment<Name>} refers to it by its name.
     *
     * @param type its fields; a blob has the type {@link FieldType.Basic#NOTHING}, as its bytes are no part of a value
     * @param retentionClass the name of its retention class
     * @param blobs the names of the fields that are blobs, in the order of the fields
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

        /** Whether a field is a blob: bytes of any length. Every other field is kept as JSON. */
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

    /** The same without labels: what the encoding of calls, state and events follows from. */
    public ContractSchema withoutLabels() {
        return new ContractSchema(
                contract, version, calls, queries, events, reasons, tables, personal, new TreeMap<>());
    }

    /**
     * The same with all that earlier versions had and this one has dropped. As a name never changes its meaning, the
     * result reads everything that any of them wrote. Where they differ, it has the labels of the latest.
     *
     * @param earlier schemas of the same contract that were in force before this one, oldest first
     * @throws IllegalArgumentException when the result would be too large; never for the versions of a ledger
     */
    public ContractSchema withHistory(List<ContractSchema> earlier) {
        return earlier.isEmpty() ? this : SchemaUnion.of(earlier, this);
    }

    /** The personal record of a name, or the one that a type such as {@code Attachment<Name>} holds. */
    public Optional<PersonalRecord> personalRecord(String name) {
        return personal.stream()
                .filter(record -> name.equals(record.type().name())
                        || name.equals("Attachment<" + record.type().name() + ">"))
                .findFirst();
    }

    /** The schema as JSON, always in the same way; {@code ledger-core/docs/reference/formats.md} has the layout. */
    public String toJson() {
        return SchemaJson.print(this);
    }

    /** Reads {@link #toJson}. */
    public static ContractSchema parse(String json) throws MalformedException {
        return parse(json, parts -> {});
    }

    /**
     * The same for a text from a stranger. Types use one another, so a short text can stand for a large schema.
     *
     * @param work is told of further parts before they are made, and may throw to end the reading. A part is a record, a type, a
     *     value of an enum or 64 characters of a unit, each time that it is used
     */
    public static ContractSchema parse(String json, IntConsumer work) throws MalformedException {
        return SchemaJson.parse(json, work);
    }

    /** The label of a path in a language, or else in English. */
    public Optional<String> label(String path, String language) {
        return labelIn(language, path).or(() -> labelIn("en", path));
    }

    private Optional<String> labelIn(String language, String path) {
        return Optional.ofNullable(labels.get(language)).map(texts -> texts.get(path));
    }

    /** What people read for the reason with which this contract reverted a call. */
    public String describe(Outcome.Reverted reverted, String language) throws MalformedException {
        return describe(new SchemaDecoder(this).reason(reverted), language);
    }

    /**
     * The label of a record with its values in place of their names in braces; without a label its name and values. The
     * result is one line that is safe to print, with texts as {@link RecordValue#show} gives them, and numbers in their units.
     */
    public String describe(RecordValue value, String language) {
        return new Sentences(this, language).of(value);
    }
}
