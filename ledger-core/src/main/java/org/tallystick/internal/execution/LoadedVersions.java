package org.tallystick.internal.execution;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * Cache of loaded contract code, by hash. This is the only path from on-chain bytecode to running classes, and it enforces the
 * operator's consent. Thread-safe.
 */
public final class LoadedVersions {
    private final Map<Hash, ContractCode> ofGenesis = new HashMap<>();
    private final CodeConsent consent;
    private final Function<ContractCode, Contract<?>> loader;
    private final Map<Hash, Slot> slots = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * The result of loading a version. If both components are empty, the operator has not consented.
     *
     * @param problem the reason why it cannot run on this node
     */
    record Attempt(Optional<Contract<?>> contract, Optional<String> problem) {
        static final Attempt NO_CONSENT = new Attempt(Optional.empty(), Optional.empty());

        static Attempt of(Contract<?> contract) {
            return new Attempt(Optional.of(contract), Optional.empty());
        }

        static Attempt failed(String problem) {
            return new Attempt(Optional.empty(), Optional.of(problem));
        }
    }

    /** Per-version lock, so that a version is loaded once and never delays the use of another. */
    private static final class Slot {
        private volatile Attempt result;
    }

    /** @param loader validates and loads code; throws a {@link RuntimeException} listing any problems */
    public LoadedVersions(Genesis genesis, CodeConsent consent, Function<ContractCode, Contract<?>> loader) {
        this.consent = consent;
        this.loader = loader;
        for (ContractRef listed : genesis.contracts()) {
            listed.code().ifPresent(code -> ofGenesis.put(listed.codeHash().orElseThrow(), code));
        }
    }

    /** Looks up code by hash in the genesis or a state, without executing it. */
    public Optional<ContractCode> code(Hash hash, StateReads state) {
        return Optional.ofNullable(ofGenesis.get(hash))
                .or(() -> RegistryState.code(state.of(RegistryContract.ID), hash))
                .or(() -> consent.learnedCode(hash));
    }

    CodeConsent consent() {
        return consent;
    }

    /** Returns a version that is approved in the given state. Blocks while it is first loaded. */
    Attempt obtain(String name, int version, Hash hash, StateReads state) {
        Slot known = slots.get(hash);
        if (known != null && known.result != null) {
            return known.result;
        }
        if (closed) {
            return Attempt.failed("the node is closed");
        }
        if (!ofGenesis.containsKey(hash)) {
            Optional<List<AccountId>> approvers = RegistryState.approvers(state.of(RegistryContract.ID), hash);
            if (approvers.isEmpty() || !consent.covers(name, version, hash, approvers.get())) {
                return Attempt.NO_CONSENT;
            }
        }
        return code(hash, state)
                .map(code -> loadOnce(hash, code))
                .orElse(Attempt.failed("its code is no longer in the state"));
    }

    private Attempt loadOnce(Hash hash, ContractCode code) {
        Slot slot = slots.computeIfAbsent(hash, unused -> new Slot());
        synchronized (slot) {
            if (slot.result == null) {
                slot.result = load(code);
            }
        }
        if (closed) {
            slots.clear();
        }
        return slot.result;
    }

    /** A JVM error, such as running out of memory, says nothing about the code, so it is propagated and not cached. */
    private Attempt load(ContractCode code) {
        try {
            return Attempt.of(loader.apply(code));
        } catch (RuntimeException e) {
            return Attempt.failed(SafeText.line(String.valueOf(e.getMessage()), 1_000));
        }
    }

    /** Unloads all other versions and releases their class loaders. */
    void retainOnly(Set<Hash> needed) {
        slots.keySet().retainAll(needed);
    }

    void close() {
        closed = true;
        slots.clear();
    }

    boolean isClosed() {
        return closed;
    }
}
