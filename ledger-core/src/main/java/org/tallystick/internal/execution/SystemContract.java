package org.tallystick.internal.execution;

import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.internal.schema.BuiltInVersions;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;

/**
 * Descriptor of a built-in contract: how it is created, its genesis state, its privileges, and the ledger's rules for its calls.
 * {@link BuiltInContracts} has the fixed list. Thread-safe.
 *
 * <p>The contract is created on first use, because introspecting all records would dominate startup time. A descriptor
 * therefore must not initialise the contract's class, for example by reading its {@code ID}.
 */
final class SystemContract<C extends RecordContract> {
    /** The operations of {@link SystemContext} that are limited to certain built-in contracts. */
    enum Privilege {
        /** Calls other contracts on behalf of the governors, and records their consent to code. */
        EXECUTE_DECISIONS,
        /** Calls other contracts on behalf of an office. */
        EXECUTE_ORDERS,
        /** Calls other contracts on behalf of the transaction's sender. */
        CALL_FOR_SENDER,
        /** Replaces the keys of accounts. */
        CHANGE_ACCOUNTS,
        /** Writes the state of other contracts. */
        WRITE_OTHER_CONTRACTS
    }

    /** Creates the instance with which a node executes a ledger; empty if the shared one will do. */
    interface EngineFactory {
        Optional<RecordContract> create(Genesis genesis, ConsensusEngine engine);
    }

    /** Returns a contract's rows of the genesis state. Also called if the genesis does not list the contract. */
    interface GenesisRows {
        Map<HashedKey, Optional<Bytes>> of(Genesis genesis);
    }

    private final ContractId id;
    private final Class<C> type;
    private final Supplier<C> factory;
    private final IntFunction<C> versionFactory;
    private final EngineFactory engineFactory;
    private final GenesisRows genesisRows;
    private final Set<Privilege> privileges;
    private final SystemCallRules rules;
    private final boolean isCallable;
    private final AtomicReference<C> shared = new AtomicReference<>();
    private final Map<Integer, C> laterVersions = new ConcurrentHashMap<>();

    private SystemContract(Builder<C> builder) {
        this.id = new ContractId(builder.name);
        this.type = builder.type;
        this.factory = builder.factory;
        this.versionFactory = builder.versionFactory;
        this.engineFactory = builder.engineFactory;
        this.genesisRows = builder.genesisRows;
        this.privileges = Set.copyOf(builder.privileges);
        this.rules = builder.rules;
        this.isCallable = builder.isCallable;
    }

    static <C extends RecordContract> Builder<C> named(String name, Class<C> type, Supplier<C> factory) {
        return new Builder<>(name, type, factory);
    }

    ContractId id() {
        return id;
    }

    Class<C> type() {
        return type;
    }

    /** Returns the instance that is not bound to an engine. Lock-free, because class initialisers call it. */
    C shared() {
        if (shared.get() == null) {
            shared.compareAndSet(null, factory.get());
        }
        return shared.get();
    }

    /** Returns the shared instance of a version; empty if no supported protocol has it. Lock-free, like {@link #shared()}. */
    Optional<C> version(int number) {
        if (number == 1) {
            return Optional.of(shared());
        } else if (number < 1 || number > latestVersion()) {
            return Optional.empty();
        } else if (!laterVersions.containsKey(number)) {
            laterVersions.putIfAbsent(number, versionFactory.apply(number));
        }
        return Optional.of(laterVersions.get(number));
    }

    int latestVersion() {
        return BuiltInVersions.versionIn(Parameters.MAX_PROTOCOL, id.name());
    }

    RecordContract forEngine(Genesis genesis, ConsensusEngine engine) {
        return engineFactory.create(genesis, engine).orElseGet(this::shared);
    }

    Map<HashedKey, Optional<Bytes>> genesisState(Genesis genesis) {
        return genesisRows.of(genesis);
    }

    boolean has(Privilege privilege) {
        return privileges.contains(privilege);
    }

    /** Returns whether its calls can reach application code. */
    boolean callsOtherContracts() {
        return has(Privilege.EXECUTE_DECISIONS) || has(Privilege.EXECUTE_ORDERS) || has(Privilege.CALL_FOR_SENDER);
    }

    SystemCallRules rules() {
        return rules;
    }

    /** Returns whether application contracts may call it. */
    boolean isCallable() {
        return isCallable;
    }

    /** By default a contract has no genesis state and no privileges, and its calls are ordinary. */
    static final class Builder<C extends RecordContract> {
        private final String name;
        private final Class<C> type;
        private final Supplier<C> factory;
        private final Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
        private IntFunction<C> versionFactory;
        private EngineFactory engineFactory = (genesis, engine) -> Optional.empty();
        private GenesisRows genesisRows = genesis -> Map.of();
        private SystemCallRules rules = SystemCallRules.ORDINARY;
        private boolean isCallable;

        private Builder(String name, Class<C> type, Supplier<C> factory) {
            this.name = name;
            this.type = type;
            this.factory = factory;
        }

        /** Required if {@link BuiltInVersions#versionIn} has a version after the first. */
        Builder<C> laterVersions(IntFunction<C> value) {
            versionFactory = value;
            return this;
        }

        Builder<C> forEngine(EngineFactory value) {
            engineFactory = value;
            return this;
        }

        Builder<C> genesisState(GenesisRows value) {
            genesisRows = value;
            return this;
        }

        Builder<C> privilege(Privilege value) {
            privileges.add(value);
            return this;
        }

        Builder<C> rules(SystemCallRules value) {
            rules = value;
            return this;
        }

        Builder<C> callable() {
            isCallable = true;
            return this;
        }

        SystemContract<C> build() {
            return new SystemContract<>(this);
        }
    }
}
