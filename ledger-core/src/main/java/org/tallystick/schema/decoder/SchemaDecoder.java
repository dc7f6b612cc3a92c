package org.tallystick.schema.decoder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.schema.Binding;
import org.tallystick.internal.common.schema.LabelRenderer;
import org.tallystick.internal.common.schema.SchemaEvolution;
import org.tallystick.internal.common.schema.SchemaUnion;
import org.tallystick.internal.common.schema.Units;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.ContractSchema.Table;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.support.Experimental;

/** Decodes a contract's calls, results, events and state using only its schema. Thread-safe. */
@Experimental
public final class SchemaDecoder {
    private static final int MAX_KEY_BYTES = 255;

    private final ContractSchema schema;
    private final Map<String, ValueCodec<?>> codecs = new ConcurrentHashMap<>();

    /** Creates a decoder. Reuse it, because it builds and caches codecs lazily. */
    public SchemaDecoder(ContractSchema schema) {
        this.schema = schema;
    }

    /** The schema. */
    public ContractSchema schema() {
        return schema;
    }

    /**
     * Returns a decoder whose schema also has the definitions dropped since earlier versions. Names never change meaning, so
     * it decodes data written by any of them. The latest labels take precedence.
     *
     * @param earlier the contract's previously active schemas, oldest first
     * @throws IllegalArgumentException if the result is too large, which cannot happen for versions from a ledger
     */
    public SchemaDecoder withHistory(List<ContractSchema> earlier) {
        return new SchemaDecoder(SchemaUnion.of(earlier, schema));
    }

    /**
     * Encodes a call or query of this schema.
     *
     * @throws IllegalArgumentException when a value does not fit its field
     */
    @SuppressWarnings("unchecked")
    public Bytes encode(RecordValue request) {
        FieldType named = new FieldType.Variant(List.of(request.type()));
        return ((ValueCodec<Object>) codec(named, "request " + request.type().name())).encode(request);
    }

    /**
     * An entry of a table.
     *
     * @param key the key; null for a single value
     * @param value empty when the key has none
     */
    public record Entry(Table table, @Nullable Object key, Optional<Object> value) {}

    /** Decodes a transaction's call. */
    public RecordValue call(Bytes call) throws MalformedException {
        FieldType calls = new FieldType.Variant(
                schema.calls().stream().map(Operation::type).toList());
        return (RecordValue) decode(calls, "call", call);
    }

    /** Decodes an encoded query. */
    public RecordValue query(Bytes query) throws MalformedException {
        FieldType queries = new FieldType.Variant(
                schema.queries().stream().map(Operation::type).toList());
        return (RecordValue) decode(queries, "query of " + schema.contract(), query);
    }

    /** Decodes the result of a call or query. */
    public @Nullable Object answer(RecordValue call, Bytes answer) throws MalformedException {
        for (Operation operation : Stream.concat(schema.calls().stream(), schema.queries().stream())
                .toList()) {
            if (operation.type().equals(call.type())) {
                return decode(operation.answer(), "result of " + call.type().name(), answer);
            }
        }
        throw new MalformedException(
                "contract " + schema.contract() + " has no call " + call.type().name());
    }

    /** Decodes an event of the contract. */
    public RecordValue event(ContractEvent event) throws MalformedException {
        return (RecordValue) decode(find(schema.events(), event.name()), event.name(), event.data());
    }

    /** Decodes a revert reason. */
    public RecordValue reason(Outcome.Reverted reverted) throws MalformedException {
        return (RecordValue) decode(find(schema.reasons(), reverted.code()), reverted.code(), reverted.values());
    }

    /** Returns the display text of a revert reason. */
    public String describe(Outcome.Reverted reverted, String language) throws MalformedException {
        return describe(reason(reverted), language);
    }

    /**
     * Formats a record by filling in its label's placeholders, or as its name and values if it has no label. The result is a
     * single line that is safe to print, with texts as in {@link RecordValue#show} and numbers in their units. It has
     * no access to the ledger, so an amount of a token reads {@code 1250 units}.
     */
    public String describe(RecordValue value, String language) {
        return new LabelRenderer(schema, language, asset -> Optional.empty()).of(value);
    }

    /** Converts a record to its JSON form in the HTTP API: maps, lists, strings, integers and booleans. */
    public static Object toPlain(RecordValue value) {
        return ValueJson.write(value.type(), value);
    }

    /**
     * Returns the unit of a record's field, such as {@code EUR/100}. A unit that depends on an enum is resolved with the record's
     * values. Empty if the field has no unit, or the record does not determine it, as for a token.
     */
    public static Optional<String> unitOf(RecordValue owner, RecordType.Field field) {
        return field.unit().flatMap(unit -> Units.resolve(unit, owner));
    }

    /** Decodes a state entry. Returns empty for internal keys, such as index entries. */
    public Optional<Entry> entry(Bytes key, Optional<Bytes> value) throws MalformedException {
        int number = key.size() == 0 ? 0 : key.get(0) & 0xFF;
        if (number == 0 || number > schema.tables().size()) {
            return Optional.empty();
        }
        Table table = schema.tables().get(number - 1);
        Object decodedKey = decode(table.key(), "key of " + table.name(), key.slice(1, key.size() - 1));
        if (value.isEmpty()) {
            return Optional.of(new Entry(table, decodedKey, Optional.empty()));
        }
        Object decodedValue = decode(table.value(), "value of " + table.name(), value.get());
        return Optional.of(new Entry(table, decodedKey, Optional.of(decodedValue)));
    }

    /**
     * Looks up a table by its name.
     *
     * @throws IllegalArgumentException if the contract has none; the message lists its tables
     */
    public Table table(String name) {
        return schema.tables().stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("contract " + schema.contract() + " has no table "
                        + SafeText.quote(name) + "; it has "
                        + schema.tables().stream().map(Table::name).toList()));
    }

    /**
     * Encodes a key of a table, without the table's number.
     *
     * @param key as in {@link Entry#key}
     * @throws IllegalArgumentException for an unknown table, or a key that does not fit it
     */
    @SuppressWarnings("unchecked")
    public Bytes encodeKey(String table, @Nullable Object key) {
        return requireStorable(table, ((ValueCodec<Object>) codec(table(table).key(), "key of " + table)).encode(key));
    }

    /** The fields of a key that declare no limit can together exceed that of the state. */
    private static Bytes requireStorable(String table, Bytes encodedKey) {
        if (encodedKey.size() > MAX_KEY_BYTES) {
            throw new IllegalArgumentException("a key of table " + table + " has " + encodedKey.size()
                    + " bytes, but an encoded key can have at most " + MAX_KEY_BYTES + "; shorten it");
        }
        return encodedKey;
    }

    /**
     * Returns the state key for the result of {@link #encodeKey}.
     *
     * @throws IllegalArgumentException for an unknown table, or bytes that are no key of it
     */
    public Bytes stateKey(String table, Bytes encodedKey) {
        Table found = table(table);
        try {
            decode(found.key(), "key of " + table, requireStorable(table, encodedKey));
        } catch (MalformedException e) {
            throw new IllegalArgumentException("this is no key of table " + table + ": " + e.getMessage(), e);
        }
        return new CanonicalWriter(1 + encodedKey.size())
                .u8(schema.tables().indexOf(found) + 1)
                .raw(encodedKey)
                .toBytes();
    }

    private RecordType find(List<RecordType> types, String name) throws MalformedException {
        return types.stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new MalformedException("contract " + schema.contract() + " has no record " + name));
    }

    private Object decode(FieldType type, String what, Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, what, codec(type, what)::read);
    }

    /** {@code what} doubles as the cache key, so it must be unique per type. */
    private ValueCodec<?> codec(FieldType type, String what) {
        return codecs.computeIfAbsent(what, unused -> ValueCodec.of(type, Binding.GENERIC, what));
    }

    /** Returns why classes with another schema of this contract would misread one of its tables; empty if they would not. */
    public List<String> conflictsWith(ContractSchema other, String table) {
        return SchemaEvolution.conflicts(schema(), other, table);
    }
}
