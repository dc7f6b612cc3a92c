package org.tallystick.contract;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.common.schema.Binding;
import org.tallystick.internal.common.schema.BuiltInVersions;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.support.Experimental;

/** Schema and encodings of a contract's records. Needs no node. Immutable and thread-safe. */
public final class ContractCodec {
    private static final int MAX_REQUEST_BYTES = 120 << 10; // applies to calls and queries

    private final ContractId id;
    private final ContractSchema schema;
    private volatile @Nullable ContractRef ref; // the race is benign
    private final RecordClasses classes;
    private final ValueCodec<Object> calls;
    private final ValueCodec<Object> queries;
    private final Set<Class<?>> types = new HashSet<>();
    private final Map<Class<?>, ValueCodec<Object>> resultCodecs = new HashMap<>();
    private final Map<String, ValueCodec<Object>> events = new HashMap<>();
    private final Map<String, ValueCodec<Object>> reasons = new HashMap<>();
    private final Map<Class<?>, ValueCodec<Object>> statements = new HashMap<>();
    private final Map<Class<?>, RecordType> recordsWithDefaultLimits = new HashMap<>();
    /** Scanning for attachments uses reflection, so it is limited to these calls. */
    private final Map<Class<?>, RecordType> callsWithAttachments = new HashMap<>();

    ContractCodec(
            RecordContract contract,
            RecordClasses classes,
            Collection<Class<?>> callTypes,
            Collection<Class<?>> queryTypes,
            List<ContractSchema.Table> tables) {
        this.id = contract.id();
        this.classes = classes;
        List<Operation> callOperations = registerOperations(callTypes, Call.class, MAX_REQUEST_BYTES);
        List<Operation> queryOperations = registerOperations(queryTypes, Query.class, MAX_REQUEST_BYTES);
        List<RecordType> eventTypes = registerNested(contract, Event.class, ContractEvent.MAX_DATA, events);
        List<RecordType> reasonTypes = registerNested(contract, Reason.class, Outcome.MAX_VALUES, reasons);
        requireHandlers(contract, Call.class);
        requireHandlers(contract, Query.class);
        this.calls = codec(
                new FieldType.Variant(
                        callOperations.stream().map(Operation::type).toList()),
                "call of " + id);
        this.queries = codec(
                new FieldType.Variant(
                        queryOperations.stream().map(Operation::type).toList()),
                "query of " + id);
        for (Class<?> type : classes.statements()) {
            types.add(type);
            statements.put(type, codec(classes.of(type), type.getSimpleName()));
        }
        this.schema = new ContractSchema(
                id,
                contract.version(),
                callOperations,
                queryOperations,
                eventTypes,
                reasonTypes,
                tables,
                classes.personalRecords(),
                new TreeMap<>(classes.labels()));
        if (!isBuiltIn(contract.getClass())) {
            ref(); // rejects a schema that is too large
        }
    }

    private static boolean isBuiltIn(Class<?> contract) {
        return Objects.equals(contract.getClassLoader(), ContractCodec.class.getClassLoader())
                && contract.getName().startsWith(ContractCodec.class.getPackageName() + ".");
    }

    /** Registers calls or queries with their result codecs, and returns them sorted by name. */
    private List<Operation> registerOperations(Collection<Class<?>> requests, Class<?> kind, int maxBytes) {
        List<Operation> operations = new ArrayList<>();
        for (Class<?> type : sorted(requests.stream())) {
            types.add(type);
            // In a batch or step, this limit applies per nested call; the transaction size limit caps the total.
            boolean holdsCalls = id.equals(Genesis.BATCH_CONTRACT) || id.equals(Genesis.APPROVALS_CONTRACT);
            RecordType record = holdsCalls ? classes.record(type) : recordOfAtMost(type, maxBytes);
            FieldType answer = classes.argument(type, kind);
            resultCodecs.put(type, codec(answer, type.getSimpleName() + "'s result"));
            operations.add(new Operation(record, answer));
            if (kind == Call.class && classes.canHoldAttachment(record)) {
                callsWithAttachments.put(type, record);
            }
        }
        return operations;
    }

    /** Registers the codecs of the contract's events or reasons in a map, and returns their types sorted by name. */
    private List<RecordType> registerNested(
            RecordContract contract, Class<?> kind, int maxBytes, Map<String, ValueCodec<Object>> codecs) {
        // Any contract can overflow an amount, even if it only reads amounts from other contracts.
        List<Class<?>> ofLibrary = new ArrayList<>(List.of(AmountBelowZero.class, AmountTooLarge.class));
        if (classes.has(Signed.class)) {
            ofLibrary.add(StatementRejected.class);
        }
        List<RecordType> records = new ArrayList<>();
        for (Class<?> type : sorted(Stream.concat(declared(contract), ofLibrary.stream()))) {
            if (kind.isAssignableFrom(type)) {
                RecordType record = recordOfAtMost(type, maxBytes);
                records.add(record);
                codecs.put(record.name(), codec(record, record.name()));
                types.add(type);
            }
        }
        return records;
    }

    /** Detects a call or query that is declared but has no registered handler. */
    private void requireHandlers(RecordContract contract, Class<?> kind) {
        for (Class<?> type : declared(contract).toList()) {
            if (kind.isAssignableFrom(type) && type.isRecord() && !resultCodecs.containsKey(type)) {
                throw new IllegalArgumentException(
                        type.getSimpleName() + " has no handler in the contract's constructor");
            }
        }
    }

    /** Returns the nested classes of a contract's class, its superclasses, and their {@link RecordGroups}. */
    static Stream<Class<?>> declared(RecordContract contract) {
        return Stream.<Class<?>>iterate(contract.getClass(), type -> type != RecordContract.class, Class::getSuperclass)
                .flatMap(type -> Stream.concat(Stream.of(type), groupsOf(type).stream()))
                .distinct()
                .flatMap(type -> Stream.of(type.getDeclaredClasses()))
                .filter(type -> BuiltInVersions.hasRecord(contract.id().name(), contract.version(), type));
    }

    /** A group in another package could be a library class, whose members differ between the versions that nodes run. */
    private static List<Class<?>> groupsOf(Class<?> contract) {
        RecordGroups annotation = contract.getDeclaredAnnotation(RecordGroups.class);
        List<Class<?>> groups = annotation == null ? List.of() : List.of(annotation.value());
        for (Class<?> group : groups) {
            if (!group.getPackageName().equals(contract.getPackageName())) {
                throw new IllegalArgumentException(
                        "the record group " + group.getName() + " must be in the package of " + contract.getName());
            }
        }
        return groups;
    }

    private static List<Class<?>> sorted(Stream<Class<?>> types) {
        return types.sorted(Comparator.comparing(Class::getSimpleName)).toList();
    }

    /** Declared limits must fit together. The default limits never do, so each value of such a record is checked instead. */
    private RecordType recordOfAtMost(Class<?> type, int maxBytes) {
        RecordType record = classes.record(type);
        if (record.hasDefaultLimit()) {
            recordsWithDefaultLimits.put(type, record);
        } else if (record.maxSize() > maxBytes) {
            throw new IllegalArgumentException(
                    record.name() + " can have " + record.maxSize() + " bytes, at most " + maxBytes + " are possible");
        }
        return record;
    }

    /** Checks the size of a call or query, whose encoding starts with its name. */
    private Bytes requireRequestSize(Object request, Bytes encoded) {
        if (encoded.size() > MAX_REQUEST_BYTES) {
            int nameBytes = classes.nameOf(request).length() + 1;
            requireSize(
                    request,
                    encoded.size() - nameBytes,
                    MAX_REQUEST_BYTES,
                    "a call or query",
                    CallLimit.REQUEST_TOO_LARGE);
        }
        return encoded;
    }

    private void requireReceivedSize(Object request, Bytes encoded) throws MalformedException {
        try {
            requireRequestSize(request, encoded);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    private Bytes encodeReason(Reason reason) {
        Bytes encoded = codecToWrite(reasons, classes.nameOf(reason)).encode(reason);
        requireSize(reason, encoded.size(), Outcome.MAX_VALUES, "a reason", CallLimit.REASON_TOO_LARGE);
        return encoded;
    }

    private void requireSize(Object value, int size, int maxBytes, String kind, CallLimit limit) {
        RecordType record = size > maxBytes ? recordsWithDefaultLimits.get(value.getClass()) : null;
        if (record != null) {
            throw limit.exceeded(FieldAdvice.tooLarge(record.name(), size, kind, maxBytes, record));
        }
    }

    @SuppressWarnings("unchecked")
    private ValueCodec<Object> codec(FieldType type, String what) {
        return (ValueCodec<Object>) ValueCodec.of(type, classes, what);
    }

    /**
     * Checks that contracts can encode a record.
     *
     * @throws IllegalArgumentException if they cannot, with a line for each field that has an unsupported type
     */
    public static void requireEncodable(Class<? extends Record> type) {
        new RecordClasses().record(type);
    }

    /** Codec for contract settings, which a node reads before it instantiates the contract. Immutable. */
    @Experimental
    public static final class SettingsCodec {
        /** Bounded because voters' nodes decode the settings of unapproved code. */
        private static final int MAX_PARTS = 1_000;

        private final RecordType type;
        private final ValueCodec<Object> codec;

        /**
         * Derives the encoding of a record.
         *
         * @throws IllegalArgumentException if a field type is not supported in contracts, or the record contains more than
         *     1,000 records and fields
         */
        @SuppressWarnings("unchecked")
        public SettingsCodec(Class<? extends Record> settings) {
            RecordClasses classes = new RecordClasses(MAX_PARTS);
            this.type = classes.record(settings);
            this.codec = (ValueCodec<Object>) ValueCodec.of(type, classes, type.name());
        }

        /** The names of the record's fields, in order. */
        public List<String> fieldNames() {
            return type.fields().stream().map(RecordType.Field::name).toList();
        }

        /** Encodes settings; throws {@link IllegalArgumentException} if a value exceeds its limit. */
        public Bytes encode(Record settings) {
            return codec.encode(settings);
        }

        /** Decodes the output of {@link #encode}. */
        public Record decode(Bytes encoded) throws MalformedException {
            return (Record) codec.decode(encoded);
        }

        /** Decodes the output of {@link #encode} without instantiating the record. */
        public RecordValue read(Bytes encoded) throws MalformedException {
            return read(type, encoded);
        }

        /**
         * Like {@link #read(Bytes)}, but also avoids initialising enum classes.
         *
         * @param constantNames supplies the names of an enum's constants, in order
         * @throws IllegalArgumentException for the same reasons as the constructor
         */
        public static RecordValue read(
                Class<? extends Record> settings, Function<Class<?>, List<String>> constantNames, Bytes encoded)
                throws MalformedException {
            return read(new RecordClasses(MAX_PARTS, constantNames).record(settings), encoded);
        }

        private static RecordValue read(RecordType type, Bytes encoded) throws MalformedException {
            return (RecordValue)
                    ValueCodec.of(type, Binding.GENERIC, type.name()).decode(encoded);
        }

        /** Encodes settings given as a JSON object with a member for each field. */
        @SuppressWarnings("unchecked")
        public Bytes fromJson(String json) throws MalformedException {
            Object value =
                    JsonValueReader.read(type, JsonText.parse(Bytes.utf8(json).toArray()));
            return ((ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, type.name())).encode(value);
        }
    }

    /** The id of the contract whose records this encodes. */
    public ContractId id() {
        return id;
    }

    /** Returns the contract's id, version and schema, without code: the genesis entry of a built-in contract. */
    public ContractRef ref() {
        ContractRef known = ref;
        if (known == null) {
            known = new ContractRef(id, schema.version(), Bytes.utf8(schema.toJson()));
            ref = known;
        }
        return known;
    }

    /** The classes of calls, queries, events, reasons and statements. */
    public Set<Class<?>> types() {
        return Collections.unmodifiableSet(types);
    }

    /** Returns the classes of all records that the contract uses, including those in its tables and in fields. */
    public Set<Class<?>> recordClasses() {
        return classes.recordClasses();
    }

    /** Returns the schema of the contract's calls, queries and events. */
    @Experimental
    public ContractSchema schema() {
        return schema;
    }

    /**
     * Encodes a call for a transaction.
     *
     * @throws IllegalArgumentException when a value does not fit, with the field and the limit
     */
    public Bytes encode(Call<?> call) {
        return requireRequestSize(call, calls.encode(call));
    }

    /** Decodes a transaction's call data. {@code Bytes} fields in the result are views of the input. */
    public Call<?> call(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.sharing(encoded);
        Call<?> call = (Call<?>) calls.read(in);
        ValueCodec.requireEnd(in, "the call");
        requireReceivedSize(call, encoded);
        return call;
    }

    /** Encodes a query; throws like the overload for calls. */
    public Bytes encode(Query<?> query) {
        return requireRequestSize(query, queries.encode(query));
    }

    /** Decodes a query. */
    @Experimental
    public Query<?> query(Bytes encoded) throws MalformedException {
        Query<?> query = (Query<?>) queries.decode(encoded);
        requireReceivedSize(query, encoded);
        return query;
    }

    Bytes encodeResult(Object request, Object answer) {
        return resultCodecs.get(request.getClass()).encode(answer);
    }

    /** Encodes a call's result, as in a receipt. */
    @Experimental
    public <R> Bytes encodeCallResult(Call<R> call, R result) {
        return encodeResult(call, result);
    }

    /** Executes an encoded call of this contract, and returns its encoded result. Only for the library's own use. */
    @Experimental
    @FunctionalInterface
    public interface CallExecutor {
        /** Executes a call, whose type has this name. */
        Bytes execute(String name, Bytes call) throws ContractRevert;
    }

    /**
     * Implements {@link CallContext#call}: converts between a caller's classes, which may be copies, and this contract's encoding.
     * Only for the library's own use.
     *
     * @throws IllegalArgumentException if the contract has no such call, or the copy is incompatible
     */
    @Experimental
    public <R> R invoke(Call<R> call, CallExecutor executor) throws ContractRevert {
        return CopiedRecord.runCall(schema, call, executor);
    }

    /** Decodes a call's result. */
    @SuppressWarnings("unchecked")
    public <R> R decodeResult(Call<R> call, Bytes encoded) throws MalformedException {
        return (R) resultCodecs.get(call.getClass()).decode(encoded);
    }

    /** Decodes a query's result. */
    @SuppressWarnings("unchecked")
    public <R> R decodeResult(Query<R> query, Bytes encoded) throws MalformedException {
        return (R) resultCodecs.get(query.getClass()).decode(encoded);
    }

    /** Encodes an event for a receipt. */
    public ContractEvent encode(Event event) {
        String name = classes.nameOf(event);
        Bytes data = codecToWrite(events, name).encode(event);
        requireSize(event, data.size(), ContractEvent.MAX_DATA, "an event", CallLimit.EVENT_TOO_LARGE);
        return new ContractEvent(id, name, data);
    }

    /** Reads an event of this contract. */
    public Event event(ContractEvent event) throws MalformedException {
        return (Event) codecToRead(events, event.name()).decode(event.data());
    }

    /** Returns whether this version defines an event or reason with this name. */
    public boolean defines(String name) {
        return events.containsKey(name) || reasons.containsKey(name);
    }

    /** Decodes a revert reason of this contract. */
    public Reason reason(Outcome.Reverted reverted) throws MalformedException {
        return (Reason) codecToRead(reasons, reverted.code()).decode(reverted.values());
    }

    /** Builds the outcome of a call that this contract reverts with the given reason. */
    public Outcome.Reverted reverted(Reason reason) {
        ContractRevert revert = revert(reason);
        return new Outcome.Reverted(id, revert.code(), revert.values());
    }

    /** Builds a revert from one of this contract's reasons, for checks that run outside calls and queries. */
    public ContractRevert revert(Reason reason) {
        return encode(new ContractRevert(reason));
    }

    ContractRevert encode(ContractRevert revert) {
        if (revert.reason().isEmpty() && reasons.containsKey(revert.code())) { // clients would decode it as that record
            throw new IllegalArgumentException("the code " + revert.code()
                    + " is the name of a reason record; revert with that record, or use another code");
        }
        Bytes values = revert.reason().map(this::encodeReason).orElse(revert.values());
        return revert.encoded(id, values);
    }

    private static ValueCodec<Object> codecToWrite(Map<String, ValueCodec<Object>> codecs, String name) {
        ValueCodec<Object> codec = codecs.get(name);
        if (codec == null) {
            throw new IllegalArgumentException(
                    name + " is not nested in the contract's class or in one of its @RecordGroups");
        }
        return codec;
    }

    private static ValueCodec<Object> codecToRead(Map<String, ValueCodec<Object>> codecs, String name)
            throws MalformedException {
        ValueCodec<Object> codec = codecs.get(name);
        if (codec == null) {
            throw new MalformedException(name + " is not one of " + new TreeMap<>(codecs).keySet());
        }
        return codec;
    }

    /**
     * Signs a statement for this contract, without a node; see {@link Signed}.
     *
     * @param ledger the chain id of the only ledger on which it is valid
     * @param account the signing account
     * @param signers as many of the account's keys as its threshold requires
     * @throws IllegalArgumentException when no call of the contract takes such a statement, or a value does not fit
     */
    public <T extends Statement> Signed<T> sign(Hash ledger, T statement, AccountId account, Signer... signers) {
        byte[] message = message(ledger, statement, account).toArray();
        List<TransactionSignature> signatures = Stream.of(signers)
                .map(signer -> new TransactionSignature(signer.publicKey(), signer.sign(message)))
                .toList();
        return new Signed<>(ledger, id.name(), statement, account, signatures);
    }

    /**
     * Verifies a signed statement, and consumes its number; see {@link CallContext#accept}.
     *
     * @param context of the call that submits it
     */
    public <T extends Statement> T accept(Signed<T> signed, CallContext context) throws ContractRevert {
        new StatementCheck(signed, this, context).accept();
        return signed.statement();
    }

    /** Returns the signed message: purpose, chain id, contract, the statement's name and fields, and the account. */
    public Bytes message(Hash ledger, Statement statement, AccountId account) {
        CanonicalWriter out = new CanonicalWriter(256).text(id.name());
        ValueCodec<Object> codec = statements.get(statement.getClass());
        if (codec == null) {
            throw new IllegalArgumentException("no call of " + id + " has a field Signed<"
                    + statement.getClass().getSimpleName() + ">");
        }
        codec.write(statement, out);
        return Bytes.wrap(
                SigningDomain.STATEMENT.message(ledger, out.hash(account.hash()).toArray()));
    }

    /** Returns the attachments in a call, each with the personal record class its field declares. */
    public List<Map.Entry<Attachment<?>, Class<?>>> attachments(Call<?> call) {
        RecordType callType = callsWithAttachments.get(call.getClass());
        if (callType == null) {
            return List.of();
        }
        List<Map.Entry<Attachment<?>, Class<?>>> found = new ArrayList<>();
        Attachment.find(
                call,
                callType,
                (attachment, name) ->
                        found.add(Map.entry(attachment, classes.attached().get(name))));
        return found;
    }
}
