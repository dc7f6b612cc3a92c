package org.tallystick.internal.node.tenant;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.runtime.HeapMonitor;
import org.tallystick.internal.common.runtime.HostBudget;
import org.tallystick.internal.common.runtime.RuntimeFactory;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.common.runtime.Tenant;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;

/**
 * Resources shared by a host's ledgers: the budget, the signature verifiers with their public key caches, and the immutable
 * contracts. Thread-safe.
 */
public final class HostResources implements AutoCloseable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(HostResources.class);

    private final Optional<HostBudget> budget;
    private final Map<SignatureProvider, SignatureVerifier> verifiers = new ConcurrentHashMap<>();
    private final Map<Rules, List<Contract<?>>> builtIn = new ConcurrentHashMap<>();
    private final Map<Hash, Reference<Contract<?>>> loaded = new ConcurrentHashMap<>();
    private final Map<Tenant, Optional<Ledger>> tenants = new ConcurrentHashMap<>(); // empty while it is being opened
    private final HeapMonitor heapMonitor = new HeapMonitor();
    private final ReadWriteLock opening = new ReentrantReadWriteLock();
    private boolean closed; // guarded by opening

    private HostResources(Optional<HostBudget> budget) {
        this.budget = budget;
    }

    /** Creates resources for any number of ledgers, and takes ownership of the budget. */
    public static HostResources of(HostBudget budget) {
        return new HostResources(Optional.of(budget));
    }

    /** Creates resources for a single ledger with dedicated threads. They need not be closed. */
    public static HostResources unshared() {
        return new HostResources(Optional.empty());
    }

    /** Returns the verifier that all ledgers with this provider share. */
    public SignatureVerifier verifier(SignatureProvider provider) {
        return verifiers.computeIfAbsent(provider, SignatureProvider::verifier);
    }

    /** Cache key for the built-in contracts. An engine's verdicts determine outcomes, so all its instances give the same ones. */
    private record Rules(Class<?> engine, String name, boolean hasStaking, List<String> contracts) {}

    /** Returns the built-in contracts, which ledgers with the same engine and contracts share. */
    public List<Contract<?>> builtInContracts(Genesis genesis, ConsensusEngine engine) {
        Rules rules = new Rules(
                engine.getClass(), engine.name(), genesis.staking().isPresent(), BuiltInContracts.namesFor(genesis));
        return builtIn.computeIfAbsent(rules, same -> List.copyOf(BuiltInContracts.of(genesis, engine)));
    }

    /**
     * Validates and loads code, unless another ledger has already loaded it. Validation ensures that a contract stores nothing
     * outside the state, so it cannot leak data between ledgers. Each ledger first checks its own operator's consent.
     */
    public Contract<?> load(ContractCode code) {
        Hash hash = code.hash();
        Reference<Contract<?>> known = loaded.get(hash);
        Contract<?> contract = known == null ? null : known.get();
        if (contract == null) { // lock-free, so tenants never block each other; at worst the code is loaded twice
            contract = LoadedCode.load(code);
            loaded.values().removeIf(old -> old.refersTo(null));
            loaded.put(hash, new WeakReference<>(contract));
        }
        return contract;
    }

    /**
     * Opens a ledger on these resources.
     *
     * @param clock the node's wall clock
     * @throws LedgerException when the host is closed
     */
    public Ledger open(Clock clock, Function<RuntimeFactory, Ledger> opener) {
        if (budget.isEmpty()) {
            return opener.apply(new DedicatedRuntimes(clock, heapMonitor));
        }
        opening.readLock().lock();
        try {
            TenantRuntimes runtimes = new TenantRuntimes(newTenant(), clock);
            try {
                Ledger ledger = opener.apply(runtimes);
                tenants.replace(runtimes.tenant, Optional.of(ledger));
                return ledger;
            } catch (RuntimeException | Error e) {
                runtimes.release();
                throw e;
            }
        } finally {
            opening.readLock().unlock();
        }
    }

    /** Creates a runtime with its own fair share, for a component that serves all ledgers. */
    public NodeRuntime newRuntime(String name) {
        opening.readLock().lock();
        try {
            Tenant tenant = newTenant();
            return tenant.soleRuntime(name, this::warnAllLedgers, () -> tenants.remove(tenant));
        } finally {
            opening.readLock().unlock();
        }
    }

    private void warnAllLedgers(Thread thread, Throwable failure) {
        tenants.values().stream()
                .flatMap(Optional::stream)
                .forEach(ledger -> ledger.operations().taskWarnings().uncaughtException(thread, failure));
    }

    private Tenant newTenant() {
        if (closed) {
            throw new LedgerException("this host is closed; create a new one");
        }
        Tenant tenant = budget.orElseThrow().newTenant();
        tenants.put(tenant, Optional.empty());
        return tenant;
    }

    private record DedicatedRuntimes(Clock clock, HeapMonitor heapMonitor) implements RuntimeFactory {
        @Override
        public NodeRuntime create(String name, Thread.UncaughtExceptionHandler uncaught) {
            return new SystemRuntime(name, uncaught, clock, SystemRuntime.DRAIN_TIMEOUT);
        }

        @Override
        public Runnable watchHeap(HeapMonitor.Listener listener) {
            return heapMonitor.add(listener);
        }
    }

    private final class TenantRuntimes implements RuntimeFactory {
        private final Tenant tenant;
        private final Clock clock;

        TenantRuntimes(Tenant tenant, Clock clock) {
            this.tenant = tenant;
            this.clock = clock;
        }

        @Override
        public NodeRuntime create(String name, Thread.UncaughtExceptionHandler uncaught) {
            return tenant.nodeRuntime(name, uncaught, clock);
        }

        @Override
        public Optional<Tenant> tenant() {
            return Optional.of(tenant);
        }

        @Override
        public Runnable watchHeap(HeapMonitor.Listener listener) {
            return heapMonitor.add(listener);
        }

        @Override
        public void release() {
            tenant.close();
            tenants.remove(tenant);
        }
    }

    /** Waits for ledgers that are being opened, closes all ledgers, and stops the threads. Idempotent. */
    @Override
    public void close() {
        opening.writeLock().lock();
        try {
            closed = true;
        } finally {
            opening.writeLock().unlock();
        }
        List.copyOf(tenants.values()).forEach(ledger -> ledger.ifPresent(HostResources::closeLogging));
        List.copyOf(tenants.keySet()).forEach(Tenant::close);
        budget.ifPresent(HostBudget::close);
    }

    private static void closeLogging(Ledger ledger) {
        try {
            ledger.close();
        } catch (RuntimeException e) {
            LOG.error("a ledger of the host failed to close", e);
        }
    }
}
