package org.tallystick.internal.client.remote;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.tallystick.api.CallBatch;
import org.tallystick.api.ContractCodecs;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.client.CheckedSchemas;
import org.tallystick.internal.common.builtin.BuiltInType;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The codecs of a client without a node. The contract of a record is a registered one, a built-in one, or the class in which
 * the record is nested. Thread-safe.
 */
public final class DiscoveredCodecs implements ContractCodecs {
    private final Map<Class<?>, RecordContract> byRecord = new ConcurrentHashMap<>();
    private final Map<ContractId, ContractCodec> newest = new ConcurrentHashMap<>();
    private final Supplier<CheckedSchemas> schemas;
    private final Runnable onConflict;

    /**
     * @param schemas supplies the ledger's current schemas
     * @param onConflict runs before a record is rejected as incompatible with those schemas; must not block
     */
    public DiscoveredCodecs(List<RecordContract> registered, Supplier<CheckedSchemas> schemas, Runnable onConflict) {
        this.schemas = schemas;
        this.onConflict = onConflict;
        registered.stream()
                .sorted(Comparator.comparingInt(RecordContract::version))
                .forEach(this::add);
    }

    private void add(RecordContract contract) {
        ContractCodec codec = contract.codec();
        codec.types().forEach(type -> byRecord.put(type, contract));
        newest.merge(codec.id(), codec, (old, added) -> old.schema().version() > contract.version() ? old : added);
    }

    @Override
    public SortedMap<String, SchemaDecoder> schemas() {
        return schemas.get().decoders();
    }

    @Override
    public ContractCodec codec(Class<?> type) {
        ContractCodec own = contractOf(type).codec();
        try {
            return schemas.get().requireCompatible(own);
        } catch (LedgerException conflict) {
            onConflict.run();
            throw conflict;
        }
    }

    /**
     * Returns the application's contract with a record, whatever version the ledger has.
     *
     * @throws IllegalArgumentException if there is none
     */
    RecordContract contractOf(Class<?> type) {
        RecordContract known = byRecord.get(type);
        return known == null ? discover(type) : known;
    }

    @Override
    public Optional<ContractCodec> codec(ContractId contract) {
        return Optional.ofNullable(newest.get(contract))
                .or(() -> builtIn(contract.name()).map(RecordContract::codec))
                .filter(own -> schemas.get().conflicts(own).isEmpty());
    }

    private static Optional<RecordContract> builtIn(String name) {
        return BuiltInType.all().stream()
                .filter(type -> type.id().name().equals(name))
                .findFirst()
                .map(BuiltInType::latest);
    }

    private synchronized RecordContract discover(Class<?> type) {
        if (type == CallBatch.class) {
            throw new IllegalArgumentException("only an account can send a CallBatch; list its calls here instead");
        }
        if (!byRecord.containsKey(type)) {
            builtInWith(type).or(() -> enclosing(type)).ifPresent(this::add);
        }
        RecordContract found = byRecord.get(type);
        if (found == null) {
            throw new IllegalArgumentException(type.getName()
                    + " is not a call, query or event that is nested in a contract with a constructor without parameters;"
                    + " register its contract with RemoteLedger.Builder.contract");
        }
        return found;
    }

    private static Optional<RecordContract> builtInWith(Class<?> type) {
        if (!type.getPackageName().startsWith("org.tallystick.")) {
            return Optional.empty();
        }
        return BuiltInType.all().stream()
                .<RecordContract>map(BuiltInType::latest)
                .filter(contract -> contract.codec().types().contains(type))
                .findFirst();
    }

    private static Optional<RecordContract> enclosing(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        while (outer != null && !RecordContract.class.isAssignableFrom(outer)) {
            outer = outer.getEnclosingClass();
        }
        if (outer == null) {
            return Optional.empty();
        }
        try {
            Constructor<? extends RecordContract> constructor =
                    outer.asSubclass(RecordContract.class).getDeclaredConstructor();
            constructor.setAccessible(true);
            return Optional.of(constructor.newInstance());
        } catch (NoSuchMethodException | InstantiationException | IllegalAccessException e) {
            return Optional.empty();
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(
                    "the constructor of " + outer.getName() + " failed: " + e.getCause(), e.getCause());
        }
    }
}
