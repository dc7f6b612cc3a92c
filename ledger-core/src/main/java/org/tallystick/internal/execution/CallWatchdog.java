package org.tallystick.internal.execution;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.contract.Contract;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.model.ContractId;
import org.tallystick.model.Parameters;

/**
 * Enforces deadlines on application contracts. Instrumented code stops at its next step after a
 * timeout. Other code cannot be stopped, so its thread is abandoned, and their number is limited. Thread-safe.
 */
public final class CallWatchdog {
    /** A contract is suspended while this many of its abandoned calls are still running. */
    static final int MAX_ABANDONED = 4;

    /**
     * How long a contract is not decoded at admission after a timeout.
     * {@code QuarantineTest.aFloodOfCallsThatStallInDecodingDoesNotBlockAdmission} fails without it.
     */
    static final long PROBATION_NANOS = 60_000_000_000L;

    /** Leaves room for a call at the step limit on a slow machine, however short the view timeout is. */
    private static final long MIN_LIMIT_MS = 1_000;

    /** Extra time for class loading and interpreted code, which a version has until a call takes over a second. */
    private static final long WARM_UP_NANOS = 2_000_000_000L;

    private static final int VOTER_CALL_FACTOR = 2;
    private static final int BLOCK_FACTOR = 3;

    /** Four times what the voters of a block had for it. */
    private static final int CERTIFIED_BLOCK_FACTOR = 20;

    /** Certified blocks have no deadline while this many abandoned calls are still running. */
    private static final int MAX_ABANDONED_IN_TOTAL = 32;

    private record AbandonedCall(ContractId contract, AtomicBoolean hasEnded) {}

    private final BiConsumer<Runnable, LongPredicate> supervisor;
    private final LongSupplier nanoTime;
    private final List<AbandonedCall> abandoned = new CopyOnWriteArrayList<>();
    private final Map<ContractId, Long> probationSince = new ConcurrentHashMap<>(); // only contracts of the ledger
    private final Map<ContractId, Integer> warmVersions = new ConcurrentHashMap<>();

    /** Creates a watchdog from a runtime's {@link org.tallystick.spi.runtime.NodeRuntime#supervise} method and clock. */
    public CallWatchdog(BiConsumer<Runnable, LongPredicate> supervisor, LongSupplier nanoTime) {
        this.supervisor = supervisor;
        this.nanoTime = nanoTime;
    }

    /** Returns a watchdog that runs tasks on the calling thread, without deadlines. */
    public static CallWatchdog disabled() {
        return new CallWatchdog((task, shouldAbandon) -> task.run(), () -> 0);
    }

    /** Returns an empty trace that measures its calls with this node's clock. */
    public ExecutionTrace newTrace(CallTimer timer) {
        return new ExecutionTrace(timer, nanoTime);
    }

    /** Returns a timer for building a block, a dry run or admission. */
    public CallTimer leaderTimer(ContractSet contracts, Parameters parameters) {
        long limit = limitNanos(parameters);
        return timer(contracts, limit, limit);
    }

    /** Returns a timer for checking another node's block, with a margin over the leader's limits. */
    public CallTimer voterTimer(ContractSet contracts, Parameters parameters) {
        long limit = limitNanos(parameters);
        return timer(contracts, VOTER_CALL_FACTOR * limit, limit);
    }

    /** Returns the time for the first attempt to execute a certified block that this node could skip. */
    public static Duration certifiedLimit(Parameters parameters) {
        return Duration.ofNanos(CERTIFIED_BLOCK_FACTOR * limitNanos(parameters));
    }

    /** Returns a timer with one limit for all calls of a certified block, including those of suspended contracts. */
    public CallTimer certifiedTimer(Duration limit) {
        abandoned.removeIf(call -> call.hasEnded().get());
        long nanos = limit.toNanos();
        return abandoned.size() < MAX_ABANDONED_IN_TOTAL
                ? new CallTimer(contract -> nanos, nanos)
                : CallTimer.unlimited();
    }

    private CallTimer timer(ContractSet contracts, long callLimit, long limit) {
        List<ContractId> suspended = suspended();
        List<ContractId> warm = warmVersions.isEmpty()
                ? List.of()
                : warmVersions.keySet().stream()
                        .filter(contract -> warmVersions.get(contract) == versionOf(contracts, contract))
                        .toList();
        return new CallTimer(
                contract ->
                        suspended.contains(contract) ? 0 : callLimit + (warm.contains(contract) ? 0 : WARM_UP_NANOS),
                BLOCK_FACTOR * limit + WARM_UP_NANOS);
    }

    private static int versionOf(ContractSet contracts, ContractId id) {
        return contracts.byId().containsKey(id) ? contracts.byId().get(id).version() : 0;
    }

    private static long limitNanos(Parameters parameters) {
        return Math.max(MIN_LIMIT_MS, parameters.viewTimeoutMs()) * 1_000_000;
    }

    /** Runs a task that executes the given contracts, and returns its non-null result; empty if the timer expired. */
    public <T> Optional<T> run(ContractSet contracts, CallTimer timer, Supplier<T> task) {
        if (isLibraryCode(contracts)) {
            return Optional.of(task.get());
        }
        AtomicReference<T> result = new AtomicReference<>();
        AtomicBoolean hasEnded = new AtomicBoolean();
        Runnable timed = () -> {
            try {
                timer.run(() -> result.set(task.get()));
            } finally {
                hasEnded.set(true);
            }
        };
        supervisor.accept(timed, timer::elapse);
        timer.longestCalls().forEach((contract, nanos) -> {
            if (nanos > MIN_LIMIT_MS * 1_000_000) {
                warmVersions.put(contract, versionOf(contracts, contract));
            }
        });
        if (!timer.isExpired()) {
            return Optional.of(result.get());
        }
        abandoned.add(new AbandonedCall(timer.stoppedIn(), hasEnded));
        ContractId contract = timer.contracts().get(0);
        if (timer.isStoppedBy(CallTimer.Stop.CALL_TIMEOUT) && !isOnProbation(contract)) {
            probationSince.put(contract, nanoTime.getAsLong());
        }
        return Optional.empty();
    }

    private static boolean isLibraryCode(ContractSet contracts) {
        for (Contract<?> contract : contracts.byId().values()) {
            if (!BuiltInContracts.isLibraryCode(contract)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a call of the contract has timed out recently. */
    public boolean isOnProbation(ContractId contract) {
        Long since = probationSince.get(contract);
        return since != null && nanoTime.getAsLong() - since < PROBATION_NANOS;
    }

    /** Returns the contracts that run only in certified blocks, because too many of their calls have not returned. */
    public List<ContractId> suspended() {
        if (abandoned.isEmpty()) {
            return List.of();
        }
        abandoned.removeIf(call -> call.hasEnded().get());
        List<ContractId> running =
                abandoned.stream().map(AbandonedCall::contract).toList();
        return running.stream()
                .distinct()
                .filter(contract -> Collections.frequency(running, contract) >= MAX_ABANDONED)
                .toList();
    }
}
