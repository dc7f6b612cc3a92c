package org.tallystick.contract;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.schema.BuiltInVersions;
import org.tallystick.internal.common.schema.LabelLines;
import org.tallystick.internal.common.schema.ProtocolAware;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.common.text.RevertTracer;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.IndexedField;
import org.tallystick.schema.RecordType;

/**
 * Base class for smart contracts defined with records. Calls, queries and events are nested records, and the constructor
 * registers a handler for each call and query. The encoding, schema and typed clients are derived from them. See
 * {@link Contract} for the restrictions on handlers, and {@link RecordGroups} for contracts with many records.
 */
public abstract class RecordContract implements Contract<Call<?>> {
    private static final int MAX_TABLES = 255; // table numbers are one byte, starting at 1

    private final ContractId id;
    private final int version;
    private final Optional<Record> settings;
    private final RecordClasses classes = new RecordClasses();
    private final Map<Class<?>, Rule<Object, Object>> callHandlers = new HashMap<>();
    private final Map<Class<?>, Answer<Object, Object>> queryHandlers = new HashMap<>();
    private final List<ContractSchema.Table> tables = new ArrayList<>();
    private final List<StateMap<?, ?>> ownTables = new ArrayList<>();
    private volatile ContractCodec codec;

    /** Handler for a call. */
    @FunctionalInterface
    public interface Rule<C, R> {
        /** Executes the call and returns its result; see {@link Contract#execute}. */
        R apply(C call, CallContext context) throws ContractRevert;
    }

    /** Handler for a call without a result. */
    @FunctionalInterface
    public interface Action<C> {
        /** Executes the call; see {@link Contract#execute}. */
        void apply(C call, CallContext context) throws ContractRevert;
    }

    /** Handler for a query. */
    @FunctionalInterface
    public interface Answer<Q, R> {
        /** Executes the query; see {@link Contract#query}. */
        R apply(Q query, StateReader state) throws ContractRevert;
    }

    /**
     * Creates a contract without settings.
     *
     * @param id see {@link ContractId}
     * @param version from 1; see {@link Contract#version}
     */
    protected RecordContract(String id, int version) {
        this(id, version, Optional.empty());
    }

    /**
     * Creates a contract with settings.
     *
     * @param settings the one parameter of the contract's constructor, unchanged; see {@link Contract#settings}. Its fields
     *     are those that a call can have, at most {@link org.tallystick.model.ContractCode#MAX_SETTINGS} bytes in all.
     */
    protected RecordContract(String id, int version, Record settings) {
        this(id, version, Optional.of(settings));
    }

    private RecordContract(String id, int version, Optional<Record> settings) {
        this.settings = settings;
        this.id = new ContractId(id);
        this.version = version;
        ContractCodec.declared(this)
                .filter(type -> Event.class.isAssignableFrom(type) || Reason.class.isAssignableFrom(type))
                .forEach(type -> classes.record(type)); // fail fast on an invalid record
    }

    /**
     * Adds the labels of one language in bulk. A {@link Label} annotation for the same path takes precedence.
     *
     * @param language a two-letter ISO 639-1 code
     * @param lines one {@code path = text} per line, such as {@code amount = bedrag}; {@link Label} lists the kinds of path
     * @throws IllegalArgumentException for a malformed line or a duplicate path
     */
    protected final void labels(String language, String lines) {
        requireUnderConstruction();
        LabelLines.parse(lines).forEach((path, text) -> classes.addLabel(language, path, text));
    }

    /** Registers a call handler. */
    @SuppressWarnings("unchecked")
    protected final <R, C extends Call<R>> void call(Class<C> type, Rule<C, R> handler) {
        register(callHandlers, type, Call.class, (Rule<Object, Object>) (Rule<?, ?>) handler);
    }

    /** Registers the handler of a call without a result. */
    protected final <C extends Call<Void>> void voidCall(Class<C> type, Action<C> action) {
        call(type, (call, context) -> {
            action.apply(call, context);
            return null;
        });
    }

    /** Registers a query handler. */
    @SuppressWarnings("unchecked")
    protected final <R, Q extends Query<R>> void query(Class<Q> type, Answer<Q, R> answer) {
        register(queryHandlers, type, Query.class, (Answer<Object, Object>) (Answer<?, ?>) answer);
    }

    private <T> void register(Map<Class<?>, T> known, Class<?> type, Class<?> kind, T handler) {
        requireUnderConstruction();
        classes.record(type);
        classes.argument(type, kind);
        if (known.put(type, handler) != null) {
            throw new IllegalArgumentException(type.getSimpleName() + " has two handlers");
        }
    }

    /**
     * Declares an ordered, iterable table in the contract's state. Declaration order is part of the encoding, so later versions
     * must add tables at the end.
     *
     * @param name unique in the contract
     * @param key such as {@code String}, {@code Long} or a record, of at most 255 bytes when encoded; entries are in the order of
     *     its fields
     * @param value a record, a sealed interface of records, or a single value
     */
    protected final <K, V> StateMap<K, V> table(String name, Class<K> key, Class<V> value) {
        return table(name, key, value, true);
    }

    /** Declares a table that supports lookup by key but no iteration; cheaper when keys are often added and removed. */
    protected final <K, V> StateMap<K, V> unorderedTable(String name, Class<K> key, Class<V> value) {
        return table(name, key, value, false);
    }

    /** Declares a single value in the contract's state. */
    protected final <V> StateValue<V> value(String name, Class<V> value) {
        return new StateValue<>(table(name, Void.class, value, false));
    }

    @SuppressWarnings("unchecked")
    private <K, V> StateMap<K, V> table(String name, Class<K> key, Class<V> value, boolean listed) {
        requireUnderConstruction();
        FieldType keys = classes.of(key);
        FieldType values = classes.of(value);
        if (values instanceof RecordType record) {
            values = new FieldType.Variant(List.of(record)); // lets a later version add more variants
        }
        if (!keys.hasDefaultLimit() && keys.maxSize() >= CallContext.MAX_KEY) {
            throw new IllegalArgumentException("the keys of table " + name + " can have " + keys.maxSize()
                    + " bytes; at most " + (CallContext.MAX_KEY - 1) + " are possible");
        }
        boolean isNameTaken = tables.stream().anyMatch(table -> table.name().equals(name));
        if (tables.size() == MAX_TABLES || isNameTaken) {
            throw new IllegalArgumentException("a contract can have at most 255 tables, with unique names: " + name);
        }
        tables.add(new ContractSchema.Table(name, keys, values, listed));
        List<KeyFieldEncoder> keyFields = new ArrayList<>();
        if (keys instanceof RecordType record) {
            for (RecordType.Field field : record.fields()) {
                keyFields.add(KeyFieldEncoder.ofKey(field.type(), classes, name + "." + field.name()));
            }
        } else {
            keyFields.add(KeyFieldEncoder.ofKey(keys, classes, "the key of " + name));
        }
        StateMap<K, V> table = new StateMap<>(
                this,
                tables.get(tables.size() - 1),
                tables.size(),
                (ValueCodec<K>) ValueCodec.of(keys, classes, "key of " + name),
                (ValueCodec<V>) ValueCodec.of(values, classes, "value of " + name),
                keyFields);
        ownTables.add(table);
        return table;
    }

    /**
     * Declares an automatically maintained secondary index over fields of a table. An entry is omitted if an indexed field is
     * an empty {@code Optional}, or the entry is a variant of a sealed interface without that field. Later versions must
     * declare a table's existing indexes in the same order, and may append others. The keepers then index the existing
     * entries; while more than 100 are left, a scan reverts the call or query with {@code index-not-ready}.
     *
     * @param table made by {@link #table}; it has at most 8 indexes
     * @param fields 1 to 8 paths such as {@code value.author} or {@code key.day}, whose declared limits are at most 255 bytes
     *     together. A field without a declared limit is ordered by its first 128 bytes. To order by something computed, store it
     *     in a field
     * @throws IllegalArgumentException when the table has no such fields, with those that it has
     */
    protected final <K, V> StateMap.Index<K, V> index(StateMap<K, V> table, String... fields) {
        requireUnderConstruction();
        if (!ownTables.contains(table)) { // otherwise a call could add an index to a live table
            throw new IllegalArgumentException("only the contract that created a table can add an index to it");
        }
        ContractSchema.Table indexed = tables.get(table.number() - 1).withIndex(List.of(fields));
        tables.set(table.number() - 1, indexed);
        List<IndexedField> found = new ArrayList<>();
        List<KeyFieldEncoder> codecs = new ArrayList<>();
        for (String path : fields) {
            IndexedField field = IndexedField.of(indexed, path);
            found.add(field);
            codecs.add(KeyFieldEncoder.ofIndex(field.type(), classes, indexed.name() + "." + path));
        }
        return table.add(
                new FieldIndex(indexed, table.number(), indexed.indexes().size(), found), codecs);
    }

    /** Reverts the call or query with a reason, unless a condition holds. */
    protected static void require(boolean condition, Reason otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(otherwise);
        }
    }

    List<StateMap<?, ?>> ownTables() {
        return ownTables;
    }

    private void requireUnderConstruction() {
        if (codec != null) {
            throw new IllegalStateException(
                    "calls, queries and tables must be registered in the constructor of a contract");
        }
    }

    /**
     * Returns the schema and encodings.
     *
     * @throws IllegalArgumentException if the contract is invalid; names the field and the limit
     */
    public final ContractCodec codec() {
        if (codec == null) { // created lazily, as the subclass constructor must have finished
            synchronized (this) {
                if (codec == null) {
                    codec = new ContractCodec(this, classes, callHandlers.keySet(), queryHandlers.keySet(), tables);
                }
            }
        }
        return codec;
    }

    @Override
    public final ContractId id() {
        return id;
    }

    @Override
    public final int version() {
        return version;
    }

    @Override
    public final Optional<Record> settings() {
        return settings;
    }

    @Override
    public final Optional<RecordContract> asRecords() {
        return Optional.of(this);
    }

    @Override
    public final Call<?> decode(Bytes call) throws ContractRevert {
        try {
            return codec().call(call);
        } catch (MalformedException e) {
            throw RevertTracer.replacing(e, ContractRevert.withLocalMessage("malformed-call", e.getMessage()));
        }
    }

    @Override
    public final Bytes execute(Call<?> call, CallContext context) throws ContractRevert {
        Rule<Object, Object> handler = callHandlers.get(call.getClass());
        return codec().encodeResult(call, encodingReverts(() -> handler.apply(call, context)));
    }

    @Override
    public final Bytes query(Bytes request, StateReader state) throws ContractRevert {
        Query<?> query;
        try {
            query = codec().query(request);
        } catch (MalformedException e) {
            String message = BuiltInVersions.describeUnreadQuery(id().name(), version(), e.getMessage());
            throw RevertTracer.replacing(e, ContractRevert.withLocalMessage("malformed-query", message));
        }
        try {
            return codec().encodeResult(query, answer(query, state));
        } catch (RuntimeException e) {
            // Here, and not in answer, where a querying contract would take it for the response of this one.
            if (ProtocolAware.applies(ProtocolRule.BUILT_INDEXES, state)
                    && CallLimit.causing(e).equals(Optional.of(CallLimit.INDEX_NOT_READY))) {
                CallLimit limit = CallLimit.INDEX_NOT_READY;
                throw RevertTracer.replacing(e, ContractRevert.withLocalMessage(limit.code(), limit.message()));
            }
            throw e;
        }
    }

    /**
     * Executes a query. It is encoded only if its class is a copy from another class loader.
     *
     * @throws IllegalArgumentException if the contract has no such query, or the copy is incompatible
     */
    @SuppressWarnings("unchecked")
    public final <R> R answer(Query<R> query, StateReader state) throws ContractRevert {
        Answer<Object, Object> answer = queryHandlers.get(query.getClass());
        return answer == null
                ? CopiedRecord.runQuery(this, query, state)
                : (R) encodingReverts(() -> answer.apply(query, state));
    }

    private interface Step {
        Object run() throws ContractRevert;
    }

    /** Runs a handler, and encodes any revert reason for the receipt. An out-of-range amount also becomes a revert. */
    private Object encodingReverts(Step step) throws ContractRevert {
        try {
            return step.run();
        } catch (ContractRevert e) {
            boolean isFromAnotherContract = e.contract().isPresent(); // and so already encoded
            throw isFromAnotherContract ? e : codec().encode(e);
        } catch (Amount.OutOfRangeException e) {
            Reason reason = e.isBelowZero()
                    ? new AmountBelowZero(e.first(), e.second())
                    : new AmountTooLarge(e.first(), e.second());
            throw codec().encode(RevertTracer.replacing(e, new ContractRevert(reason)));
        }
    }
}
