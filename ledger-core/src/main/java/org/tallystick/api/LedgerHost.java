package org.tallystick.api;

import java.util.Objects;
import org.tallystick.internal.lifecycle.HostEnvironment;
import org.tallystick.internal.node.HostResources;
import org.tallystick.internal.runtime.HostBudget;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * One budget of threads and memory for the ledgers of a process, its <i>tenants</i>. Give it to each with
 * {@link LedgerBuilder#host}. A ledger that is given none has a host of its own. Safe for use by several threads.
 *
 * <ul>
 *   <li>A tenant borrows threads while it has work. One whose disk hangs or whose callbacks block gets a bounded part of them.
 *   <li>While tenants compete for processors, each gets an equal share of their time. What the others leave, one may use.
 *   <li>The memory is divided equally among the tenants that are not idle. A tenant is idle after two seconds without a
 *       transaction, a block or news from a peer. It then empties its caches, and does periodic work only every 10 to 20 seconds.
 * </ul>
 *
 * <p>A thread serves one tenant after another. So callbacks must remove the thread-local values that they set, as in any pool.
 */
public final class LedgerHost implements AutoCloseable {
    private final Limits limits;
    private final HostResources resources;

    private LedgerHost(Limits limits) {
        this.limits = limits;
        this.resources = HostResources.of(HostEnvironment.explaining(
                () -> HostBudget.shared(limits.processors(), limits.threads(), limits.memoryBytes())));
    }

    /**
     * What the tenants of a host may use together.
     *
     * @param processors how many the tenants divide, and how many signature checks one runs at a time; 1 to 1,024
     * @param threads the most threads, with those that wait for a disk or for the application, and beside one timer; 64 to 32,768
     * @param memoryBytes the heap for pending transactions and caches; at least 16 MiB
     */
    public record Limits(int processors, int threads, long memoryBytes) {
        private static final int MAX_PROCESSORS = 1_024;
        private static final int MIN_THREADS = 64;
        private static final int MAX_THREADS = 32_768;
        private static final int DEFAULT_THREADS = 2_048;
        private static final long MIN_MEMORY = 16L << 20;

        /** Checks the bounds, and throws {@link IllegalArgumentException} outside them. */
        public Limits {
            if (processors < 1 || processors > MAX_PROCESSORS) {
                throw new IllegalArgumentException("a host has 1 to 1024 processors, not " + processors);
            }
            if (threads < MIN_THREADS || threads > MAX_THREADS) {
                throw new IllegalArgumentException("a host has 64 to 32768 threads, not " + threads);
            }
            if (memoryBytes < MIN_MEMORY) {
                throw new IllegalArgumentException("a host needs at least 16 MiB, not " + memoryBytes + " bytes");
            }
        }

        /** All processors of the machine, 2,048 threads, and a quarter of the largest heap. */
        public static Limits defaults() {
            Runtime machine = Runtime.getRuntime();
            return new Limits(
                    Math.min(MAX_PROCESSORS, machine.availableProcessors()),
                    DEFAULT_THREADS,
                    Math.max(MIN_MEMORY, machine.maxMemory() / 4));
        }

        /** The same with another number of processors. */
        public Limits withProcessors(int value) {
            return new Limits(value, threads, memoryBytes);
        }

        /** The same with another number of threads. */
        public Limits withThreads(int value) {
            return new Limits(processors, value, memoryBytes);
        }

        /** The same with another amount of memory, in bytes. */
        public Limits withMemory(long bytes) {
            return new Limits(processors, threads, bytes);
        }
    }

    /** A host with the {@linkplain Limits#defaults() default limits}. No thread starts yet. */
    public static LedgerHost create() {
        return of(Limits.defaults());
    }

    /**
     * A host with these limits. No thread starts yet.
     *
     * @throws org.tallystick.model.LedgerException when the Java runtime cannot measure the processor time of a thread
     */
    public static LedgerHost of(Limits limits) {
        return new LedgerHost(Objects.requireNonNull(limits, "limits"));
    }

    /** The limits that this host was made with. */
    public Limits limits() {
        return limits;
    }

    /**
     * Threads and timers for a part that serves all tenants, such as a shared port. It has a share of its own, as large as a
     * tenant's. The caller closes it. What a task throws is logged.
     *
     * @param name the first part of its threads' names
     * @throws org.tallystick.model.LedgerException when the host is closed
     */
    public NodeRuntime newRuntime(String name) {
        return resources.newRuntime(Objects.requireNonNull(name, "name"));
    }

    HostResources resources() {
        return resources;
    }

    /** Closes the ledgers and runtimes that are still open, and returns when all threads are gone but those that block. Idempotent. */
    @Override
    public void close() {
        resources.close();
    }
}
