package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;

/**
 * The contracts that execute a block, each in one version. Immutable.
 *
 * @param byQueryName those that have a query, by the binary name of its class
 */
public record ContractSet(
        Map<ContractId, Contract<?>> byId,
        Map<Class<?>, RecordContract> byRecord,
        Map<String, List<RecordContract>> byQueryName,
        SignatureVerifier verifier) {
    /** Without contracts. */
    public static final ContractSet NONE =
            new ContractSet(Map.of(), Map.of(), Map.of(), (key, message, signature) -> false);

    private static final int MAX_TEXT = 200;

    /**
     * One version of each contract, and the contract {@code batch}, which every ledger has.
     *
     * @param verifier checks signatures for contracts that ask
     * @throws IllegalArgumentException when two have a record class in common
     */
    public static ContractSet of(List<? extends Contract<?>> contracts, SignatureVerifier verifier) {
        List<Contract<?>> all = withBatch(contracts);
        return new ContractSet(
                all.stream().collect(Collectors.toUnmodifiableMap(Contract::id, contract -> contract)),
                byRecord(all),
                byQueryName(all),
                verifier);
    }

    /** Some contracts and the built-in {@code batch}, whether or not it is among them. */
    public static List<Contract<?>> withBatch(List<? extends Contract<?>> contracts) {
        List<Contract<?>> all = new ArrayList<>(contracts);
        all.removeIf(contract -> contract.asRecords().orElse(null) instanceof BatchContract);
        if (all.stream().anyMatch(contract -> contract.id().equals(BatchContract.ID))) {
            throw new IllegalArgumentException("every ledger has the contract batch; give yours another name");
        }
        all.add(BuiltInContracts.BATCH);
        return all;
    }

    private static Map<String, List<RecordContract>> byQueryName(List<? extends Contract<?>> contracts) {
        Map<String, List<RecordContract>> byName = new HashMap<>();
        for (Contract<?> contract : contracts) {
            contract.asRecords()
                    .ifPresent(records -> records.codec().types().stream()
                            .filter(Query.class::isAssignableFrom)
                            .forEach(type -> byName.merge(type.getName(), List.of(records), ContractSet::concat)));
        }
        return Map.copyOf(byName);
    }

    private static List<RecordContract> concat(List<RecordContract> first, List<RecordContract> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Of several versions with a record the last one counts. */
    public static Map<Class<?>, RecordContract> byRecord(List<? extends Contract<?>> contracts) {
        Map<Class<?>, RecordContract> byRecord = new HashMap<>();
        for (Contract<?> contract : contracts) {
            contract.asRecords().ifPresent(recordContract -> {
                for (Class<?> type : recordContract.codec().types()) {
                    RecordContract other = byRecord.put(type, recordContract);
                    if (other != null
                            && !other.id().equals(recordContract.id())
                            && !Reason.class.isAssignableFrom(type)
                            && !Statement.class.isAssignableFrom(type)) {
                        throw new IllegalArgumentException("contracts " + other.id() + " and " + recordContract.id()
                                + " both have the record " + type.getName() + "; each needs one of its own");
                    }
                }
            });
        }
        return Map.copyOf(byRecord);
    }

    /**
     * The contract that a call, query or event belongs to. A query may also be another contract's copy of the class.
     *
     * @throws IllegalArgumentException when the ledger lists none, or several for a copy
     */
    public RecordContract of(Class<?> type) {
        RecordContract contract = byRecord.get(type);
        if (contract != null) {
            return contract;
        }
        List<RecordContract> namesakes = byQueryName.getOrDefault(type.getName(), List.of());
        if (namesakes.size() != 1) {
            throw new IllegalArgumentException("the ledger lists "
                    + (namesakes.isEmpty() ? "no contract" : "several contracts") + " with " + type.getName());
        }
        return namesakes.get(0);
    }

    /** The contract with an id, or empty when the ledger lists none. */
    public Optional<Contract<?>> find(ContractId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Whether there is a contract of a name with a call of a name; the empty name stands for any call. */
    boolean hasCall(String name, String call) {
        return byId.values().stream()
                .filter(candidate -> candidate.id().name().equals(name))
                .anyMatch(candidate -> call.isEmpty()
                        || candidate.asRecords().stream()
                                .flatMap(records -> records.codec().schema().calls().stream())
                                .anyMatch(known -> known.type().name().equals(call)));
    }

    /** The codec of a contract that is written with records. */
    ContractCodec codecOf(ContractId id) {
        return find(id).flatMap(Contract::asRecords)
                .orElseThrow(() -> new IllegalStateException("contract " + id + " is no RecordContract"))
                .codec();
    }

    boolean has(ContractId id) {
        return byId.containsKey(id);
    }

    /** Reverts a call of a contract that is stopped at a time. */
    void requireRunning(ContractId contract, Object call, Instant now, Function<HashedKey, Bytes> state)
            throws ContractRevert {
        if (has(AccessContract.ID) && (call == null || !call.getClass().isAnnotationPresent(AlwaysPossible.class))) {
            String name = call instanceof Record ? call.getClass().getSimpleName() : "";
            BuiltInContracts.access()
                    .answer(
                            new AccessContract.RequireRunning(contract.name(), name, now),
                            new ContractStateReader(this, AccessContract.ID, state));
        }
    }

    /** Describes what a contract threw. Short, as nodes remember it and a caller may decide on its text; never throws. */
    public static String describe(Throwable thrown) {
        try {
            return SafeText.line(thrown.toString(), MAX_TEXT);
        } catch (Throwable e) {
            return thrown.getClass().getName();
        }
    }

    /** What a query ends with when the contract throws, which is no fault of the node or of the reader. */
    public static LedgerException failedQuery(ContractId contract, Throwable thrown) {
        return new LedgerException(
                "contract " + contract + " failed on the query: " + describe(thrown), SafeText.thrown(thrown));
    }

    /** Decodes and executes a call with the type that the contract wants. */
    static <C> Bytes run(Contract<C> contract, Bytes call, ContractCallContext context) throws ContractRevert {
        C decoded;
        try {
            decoded = contract.decode(call);
        } catch (ContractRevert rejection) {
            // Submission reports what is wrong with the bytes; a receipt has the code alone.
            throw new ContractRevert(rejection.code(), "the call cannot be read");
        }
        context.requireRunning(decoded);
        if (decoded instanceof Call<?> typed && contract instanceof RecordContract records) {
            var attached = records.codec().attachments(typed);
            for (int i = 0; i < attached.size(); i++) {
                context.register(
                        attached.get(i).getKey().deposit(), attached.get(i).getValue());
            }
        }
        return contract.execute(decoded, context);
    }
}
