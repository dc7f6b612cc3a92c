package org.tallystick.internal.block;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tallystick.model.ContractId;

/**
 * Limits the time for filling a block. If an application contract exhausts it, the other contracts get a short extension, and
 * then the built-in ones, so that their calls do not wait behind a backlog of slow calls. Not thread-safe.
 */
final class BlockTimeBudget {
    private static final int EXTENSION_DIVISOR = 8;

    private final long nanos;
    private final Map<ContractId, Long> used = new HashMap<>(); // since the last extension
    private Predicate<ContractId> admitted = contract -> true;
    private long left;
    private int extensions;

    private BlockTimeBudget(long millis, int extensions) {
        this.nanos = millis * 1_000_000;
        this.left = nanos;
        this.extensions = extensions;
    }

    /** Returns half of the view timeout, which must also cover re-execution. */
    static BlockTimeBudget forBlock(long viewTimeoutMillis) {
        return new BlockTimeBudget(viewTimeoutMillis / 2, 2);
    }

    static BlockTimeBudget fixed(long millis) {
        return new BlockTimeBudget(millis, 0);
    }

    long nanos() {
        return nanos;
    }

    /** Charges the duration of a call that reached the given application contracts. */
    void charge(List<ContractId> contracts, long callNanos) {
        left -= callNanos;
        contracts.forEach(contract -> used.merge(contract, callNanos, Long::sum));
    }

    /** Returns whether there is time for another call, and starts an extension if necessary. */
    boolean tryContinue() {
        if (left < 0 && extensions > 0 && !used.isEmpty()) {
            extensions--;
            long extension = nanos / EXTENSION_DIVISOR;
            Map<ContractId, Long> before = Map.copyOf(used);
            admitted = contract -> extensions > 0 && before.getOrDefault(contract, 0L) < extension;
            used.clear();
            left = extension;
        }
        return left >= 0;
    }

    /** Returns whether the next call may reach an application contract. */
    boolean admits(ContractId contract) {
        return admitted.test(contract);
    }
}
