package org.tallystick.contract;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.contract.ReleaseRules;
import org.tallystick.internal.schema.IndexedField;
import org.tallystick.internal.schema.LabelLines;
import org.tallystick.internal.schema.ValueCodec;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * A contract that is written with records: those that can be called, asked and announced are nested in its class, and its
 * constructor names the rule for each. Encoding, schema and typed clients follow from them. See {@link Contract} for what
 * rules may do.
 */
public abstract class RecordContract implements Contract<Call<?>> {
    private static final int MAX_TABLES = 255; // their numbers fit one byte, and begin with 1

    private final ContractId id;
    private final int version;
    private final Optional<Record> settings;
    private final RecordClasses classes = new RecordClasses();
    private final Map<Class<?>, Rule<Object, Object>> rules = new HashMap<>();
    private final Map<Class<?>, Answer<Object, Object>> answers = new HashMap<>();
    private final List<ContractSchema.Table> tables = new ArrayList<>();
    private final List<StateMap<?, ?>> ownTables = new ArrayList<>();
    private volatile ContractCodec codec;

    /** Executes a call. */
    @FunctionalInterface
    public interface Rule<C, R> {
        /** Executes it and returns the answer; see {@link Contract#execute}. */
        R apply(C call, CallContext context) throws ContractRevert;
    }

    /** Executes a call that answers nothing. */
    @FunctionalInterface
    public interface Action<C> {
        /** Executes it; see {@link Contract#execute}. */
        void apply(C call, CallContext context) throws ContractRevert;
    }

    /** Answers a query. */
    @FunctionalInterface
    public interface Answer<Q, R> {
        /** Answers it; see {@link Contract#query}. */
        R apply(Q query, StateReader state) throws ContractRevert;
    }

    /**
     * Names the contract.
     *
     * @param id see {@link ContractId}
     * @param version from 1; see {@link Contract#version}
     */
    protected RecordContract(String id, int version) {
        this(id, version, Optional.empty());
    }

    /**
     * Names a contract that is configured.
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
        ContractCodec.declared(getClass())
                .filter(type -> Event.class.isAssignableFrom(type) || Reason.class.isAssignableFrom(type))
                .forEach(type -> classes.record(type, true)); // so that an impossible one is refused here
    }

    /**
     * Adds what people read in one language, as {@link Label}s do one by one. Where a path has both, the annotation
     * counts.
     *
     * @param language two letters of ISO 639-1
     * @param lines each {@code path = text}, such as {@code amount = bedrag}; {@link Label} lists the kinds of path
     * @throws IllegalArgumentException for a line of another form, or a path that stands twice
     */
    protected final void labels(String language, String lines) {
        requireUnderConstruction();
        LabelLines.parse(lines).forEach((path, text) -> classes.addLabel(language, path, text));
    }

    /** Registers the rule of a call. */
    @SuppressWarnings("unchecked")
    protected final <R, C extends Call<R>> void call(Class<C> type, Rule<C, R> rule) {
        register(rules, type, Call.class, (Rule<Object, Object>) (Rule<?, ?>) rule);
    }

    /** Registers the rule of a call that answers nothing. */
    protected final <C extends Call<Void>> void act(Class<C> type, Action<C> action) {
        call(type, (call, context) -> {
            action.apply(call, context);
            return null;
        });
    }

    /** Registers the answer to a query. */
    @SuppressWarnings("unchecked")
    protected final <R, Q extends Query<R>> void query(Class<Q> type, Answer<Q, R> answer) {
        register(answers, type, Query.class, (Answer<Object, Object>) (Answer<?, ?>) answer);
    }

    private <T> void register(Map<Class<?>, T> known, Class<?> type, Class<?> kind, T rule) {
        requireUnderConstruction();
        classes.record(type, true);
        classes.argument(type, kind);
        if (known.put(type, rule) != null) {
            throw new IllegalArgumentException(type.getSimpleName() + " has two rules");
        }
    }

    /**
     * Makes a table of the contract's state that can list its entries. The order in which a contract makes its tables is part
     * of its encoding: later versions add tables at the end.
     *
     * @param name unique in the contract
     * @param key of at most 255 bytes; entries are in the order of its fields
     * @param value a record, a sealed interface of records, or a single value
     */
    protected final <K, V> StateMap<K, V> table(String name, Class<K> key, Class<V> value) {
        return table(name, key, value, true);
    }

    /** Makes a table that finds values by key, but cannot list them; cheaper when keys come and go. */
    protected final <K, V> StateMap<K, V> lookup(String name, Class<K> key, Class<V> value) {
        return table(name, key, value, false);
    }

    /** Makes a single value of the contract's state. */
    protected final <V> StateValue<V> value(String name, Class<V> value) {
        return new StateValue<>(table(name, Void.class, value, false));
    }

    @SuppressWarnings("unchecked")
    private <K, V> StateMap<K, V> table(String name, Class<K> key, Class<V> value, boolean listed) {
        requireUnderConstruction();
        FieldType keys = classes.of(key, true);
        FieldType values = classes.of(value, false);
        if (values instanceof RecordType record) {
            values = new FieldType.Variant(List.of(record)); // so that a later version can add another
        }
        if (keys.maxSize() >= CallContext.MAX_KEY) {
            throw new IllegalArgumentException("the keys of table " + name + " can have " + keys.maxSize()
                    + " bytes; at most " + (CallContext.MAX_KEY - 1) + " are possible");
        }
        boolean isNameTaken = tables.stream().anyMatch(table -> table.name().equals(name));
        if (tables.size() == MAX_TABLES || isNameTaken) {
            throw new IllegalArgumentException("a contract has at most 255 tables, each with another name: " + name);
        }
        tables.add(new ContractSchema.Table(name, keys, values, listed));
        List<ValueCodec<Object>> keyFields = new ArrayList<>();
        if (keys instanceof RecordType record) {
            for (RecordType.Field field : record.fields()) {
                keyFields.add((ValueCodec<Object>) ValueCodec.of(field.type(), classes, name + "." + field.name()));
            }
        }
        StateMap<K, V> table = new StateMap<>(
                tables.size(),
                (ValueCodec<K>) ValueCodec.of(keys, classes, "key of " + name),
                (ValueCodec<V>) ValueCodec.of(values, classes, "value of " + name),
                keyFields,
                listed);
        ownTables.add(table);
        return table;
    }

    /**
     * Makes an index that lists the entries of a table in the order of some of their fields, and keeps itself. An entry that
     * lacks one of them is left out: the field is an absent {@code Optional}, or the entry is another record of a sealed
     * interface. A later version keeps the indexes of a table in their order, and may add others after them.
     *
     * @param table made by {@link #table}; it has at most 8 indexes
     * @param fields 1 to 8 paths such as {@code value.author} or {@code key.day}, of at most 255 bytes together. To order by
     *     something computed, store it in a field
     * @throws IllegalArgumentException when the table has no such fields, with those that it has
     */
    @SuppressWarnings("unchecked")
    protected final <K, V> StateMap.Index<K, V> index(StateMap<K, V> table, String... fields) {
        requireUnderConstruction();
        if (!ownTables.contains(table)) { // else a call could add an index to a table that is in use
            throw new IllegalArgumentException("only the contract that has made a table can give it an index");
        }
        ContractSchema.Table indexed = tables.get(table.number() - 1).withIndex(List.of(fields));
        tables.set(table.number() - 1, indexed);
        List<IndexedField> found = new ArrayList<>();
        List<ValueCodec<Object>> codecs = new ArrayList<>();
        for (String path : fields) {
            IndexedField field = IndexedField.of(indexed, path);
            found.add(field);
            codecs.add((ValueCodec<Object>) ValueCodec.of(field.type(), classes, indexed.name() + "." + path));
        }
        return table.add(
                new FieldIndex(indexed, table.number(), indexed.indexes().size(), found), codecs);
    }

    /** Reverts the call or query with a reason, unless a condition holds. */
    protected static void require(boolean holds, Reason otherwise) throws ContractRevert {
        if (!holds) {
            throw new ContractRevert(otherwise);
        }
    }

    private void requireUnderConstruction() {
        if (codec != null) {
            throw new IllegalStateException(
                    "calls, queries and tables are registered in the constructor of a contract");
        }
    }

    /**
     * The schema and encodings.
     *
     * @throws IllegalArgumentException when the contract is impossible, with the field and the limit
     */
    public final ContractCodec codec() {
        if (codec == null) { // made at first use, as the constructor of the subclass must have finished
            synchronized (this) {
                if (codec == null) {
                    codec = new ContractCodec(this, classes, rules.keySet(), answers.keySet(), tables);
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
    public final ContractRef ref() {
        boolean isBuiltIn = ReleaseRules.isBuiltIn(id.name())
                && (getClass().getPackageName().startsWith(RecordContract.class.getPackageName())
                        || getClass().getPackageName().equals("org.tallystick.bridge"));
        return isBuiltIn ? codec().ref() : Contract.super.ref();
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
            throw new ContractRevert("malformed-call", e.getMessage());
        }
    }

    @Override
    public final Bytes execute(Call<?> call, CallContext context) throws ContractRevert {
        Rule<Object, Object> rule = rules.get(call.getClass());
        return codec().encodeAnswer(call, encodingReverts(() -> rule.apply(call, context)));
    }

    @Override
    public final Bytes query(Bytes request, StateReader state) throws ContractRevert {
        Query<?> query;
        try {
            query = codec().query(request);
        } catch (MalformedException e) {
            throw new ContractRevert("malformed-query", e.getMessage());
        }
        return codec().encodeAnswer(query, answer(query, state));
    }

    /**
     * Answers a query. Only a copy of the query's class from another class loader is encoded on the way.
     *
     * @throws IllegalArgumentException when the contract has no such query, or the copy has another form
     */
    @SuppressWarnings("unchecked")
    public final <R> R answer(Query<R> query, StateReader state) throws ContractRevert {
        Answer<Object, Object> answer = answers.get(query.getClass());
        return answer == null
                ? CopiedRecord.ask(this, query, state)
                : (R) encodingReverts(() -> answer.apply(query, state));
    }

    private interface Step {
        Object run() throws ContractRevert;
    }

    /**
     * Runs a rule, and encodes the reason of a revert for the receipt. An amount that is out of range becomes a revert
     * too.
     */
    private Object encodingReverts(Step step) throws ContractRevert {
        try {
            return step.run();
        } catch (ContractRevert e) {
            boolean isFromAnotherContract = e.contract().isPresent(); // which has encoded it
            throw isFromAnotherContract ? e : codec().encode(e);
        } catch (Amount.OutOfRangeException e) {
            Reason reason = e.isBelowZero()
                    ? new AmountBelowZero(e.first(), e.second())
                    : new AmountTooLarge(e.first(), e.second());
            throw codec().encode(new ContractRevert(reason));
        }
    }
}
