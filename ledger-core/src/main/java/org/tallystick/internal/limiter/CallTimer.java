package org.tallystick.internal.limiter;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.tallystick.model.ContractId;

/**
 * Limits the time that a sequence of calls spends in application contracts, including work that the {@link ExecutionLimiter}
 * does not count. One thread executes the calls, and another reports the elapsed time. The timer expires only inside an
 * application contract, which then cannot return normally.
 *
 * <p>A call may pass through several contracts. The sum of their times is charged to the <em>slowest</em>, which has used the most,
 * and is held to that contract's limit. Thread-safe.
 */
public final class CallTimer {
    /** Extra time for each resource unit of cryptography, which is already bounded by its price. */
    private static final long NANOS_PER_UNIT = 2_000;

    private static final long UNLIMITED = Long.MAX_VALUE / 2; // extensions must not overflow

    private static final ThreadLocal<CallTimer> CURRENT = new ThreadLocal<>();

    /** The reason why the timer stopped a call. */
    public enum Stop {
        /** It reached a contract that was not admitted for this call. */
        SKIPPED,
        /** It reached a contract whose time limit is zero. */
        SUSPENDED,
        /** It exceeded its own time limit. */
        CALL_TIMEOUT,
        /** All calls together exceeded their time limit. */
        TOTAL_TIMEOUT
    }

    /** Unwinds a stopped call. It is never an outcome, because other nodes may not stop the call. */
    private static final class CallStoppedError extends Error {
        private static final long serialVersionUID = 1L;

        CallStoppedError(String message) {
            super(message, null, false, false);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // shown to senders, who do not need the class name
        public String toString() {
            return getMessage();
        }
    }

    private final ToLongFunction<ContractId> callLimits;
    private final boolean limited;
    private volatile boolean expired;
    private long totalLeft; // guarded by this, like all following fields
    private long callNanos;
    private final Map<ContractId, Long> ownNanos = new LinkedHashMap<>(); // each contract's part of callNanos
    private final Map<ContractId, Long> longestCalls = new HashMap<>();
    private Predicate<ContractId> admitted = contract -> true;
    private List<ContractId> reached = List.of();
    private ContractId running; // null in library code
    private Stop stop; // null unless the current call was stopped

    /**
     * Creates a timer.
     *
     * @param callLimits the nanoseconds that a call may take, by its slowest contract
     * @param totalNanos the limit for all calls together
     */
    public CallTimer(ToLongFunction<ContractId> callLimits, long totalNanos) {
        this.callLimits = callLimits;
        this.totalLeft = totalNanos;
        this.limited = totalNanos != UNLIMITED;
    }

    /** Creates a timer that stops no call, and only records the contracts that are reached. */
    public static CallTimer unlimited() {
        return new CallTimer(contract -> Long.MAX_VALUE, UNLIMITED);
    }

    /** Returns whether the timer can expire, and so needs a thread that reports the elapsed time. */
    public boolean isLimited() {
        return limited;
    }

    /** Runs a task on this thread under this timer. */
    public void run(Runnable task) {
        CURRENT.set(this);
        try {
            task.run();
        } finally {
            CURRENT.remove();
            releasePredicate();
        }
    }

    /** A trace retains the timer for its measurements. The predicate would retain the block's state and the contracts' code. */
    private synchronized void releasePredicate() {
        admitted = contract -> true;
    }

    /** Returns this thread's timer, or null. */
    static CallTimer current() {
        CallTimer timer = CURRENT.get();
        if (timer == null) {
            CURRENT.remove();
        }
        return timer;
    }

    /** Starts the next call, which is stopped if it reaches an application contract that is not admitted. */
    public synchronized void startCall(Predicate<ContractId> isAdmitted) {
        requireNotExpired();
        admitted = isAdmitted;
        callNanos = 0;
        ownNanos.clear();
        reached = List.of();
        stop = null;
    }

    /** Runs code of an application contract under this thread's timer, if any. */
    public static <T, E extends Exception> T time(ContractId contract, ExecutionLimiter.Work<T, E> work) throws E {
        CallTimer timer = current();
        if (timer == null) {
            return work.run();
        }
        ContractId outer = timer.enter(contract);
        try {
            return work.run();
        } finally {
            timer.leave(outer);
        }
    }

    private synchronized ContractId enter(ContractId contract) {
        requireNotExpired();
        if (!admitted.test(contract)) {
            stop = Stop.SKIPPED;
            throw new CallStoppedError("a postponed call");
        } else if (callLimits.applyAsLong(contract) == 0) {
            stop = Stop.SUSPENDED;
            throw new CallStoppedError("a suspension: earlier calls of " + contract + " have not returned");
        }
        if (!reached.contains(contract)) {
            reached = new ArrayList<>(reached);
            reached.add(contract);
        }
        ContractId outer = running;
        running = contract;
        return outer;
    }

    private synchronized void leave(ContractId outer) {
        requireNotExpired();
        running = outer;
    }

    /** Extends the limits of this thread's timer, if any, for cryptography that costs the given resource units. */
    public static void extendFor(long units) {
        CallTimer timer = current();
        if (timer != null) {
            timer.elapse(-units * NANOS_PER_UNIT);
        }
    }

    /** Charges time to the running contract, if any, and returns whether the timer has expired. */
    public synchronized boolean elapse(long nanos) {
        if (running != null && !expired) {
            callNanos += nanos;
            totalLeft -= nanos;
            ownNanos.merge(running, nanos, Long::sum);
            ContractId slowest = slowest();
            longestCalls.merge(slowest, callNanos, Math::max);
            boolean isCallLate = callNanos > callLimits.applyAsLong(slowest);
            if (nanos > 0 && (isCallLate || totalLeft < 0)) {
                stop = isCallLate ? Stop.CALL_TIMEOUT : Stop.TOTAL_TIMEOUT;
                expired = true;
            }
        }
        return expired;
    }

    private ContractId slowest() {
        return Collections.max(ownNanos.entrySet(), Map.Entry.comparingByValue())
                .getKey();
    }

    /** After expiry, returns the contract that holds the executing thread. It need not be the slowest. */
    public synchronized ContractId stoppedIn() {
        return running;
    }

    /** Returns for each contract the nanoseconds of the longest call in which it was the slowest. */
    public synchronized Map<ContractId, Long> longestCalls() {
        return Map.copyOf(longestCalls);
    }

    /** Returns whether a time limit was exceeded. */
    public boolean isExpired() {
        return expired;
    }

    /** Throws an Error once the timer has expired, so that the executing thread has no further effect. */
    public void requireNotExpired() {
        if (expired) {
            throw new CallStoppedError("a timeout");
        }
    }

    /** Returns whether the current call was stopped for the given reason. */
    public synchronized boolean isStoppedBy(Stop reason) {
        return stop == reason;
    }

    /** Returns the application contracts that the current call has reached; after expiry, only the slowest. */
    public synchronized List<ContractId> contracts() {
        return expired ? List.of(slowest()) : reached;
    }
}
