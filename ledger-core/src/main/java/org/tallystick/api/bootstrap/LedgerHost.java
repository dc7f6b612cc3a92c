package org.tallystick.api.bootstrap;

import java.util.Objects;
import org.tallystick.internal.common.runtime.HostBudget;
import org.tallystick.internal.node.lifecycle.HostEnvironment;
import org.tallystick.internal.node.tenant.HostResources;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Experimental;

/**
 * Shared thread pool and memory budget for the ledgers of a process, its <i>tenants</i>. Pass it to each ledger with
 * {@link LedgerBuilder#host}; by default, a ledger has a dedicated host. Thread-safe.
 *
 * <ul>
 * <li>A tenant borrows threads while it has work. A bulkhead bounds the threads of a tenant whose disk hangs or whose callbacks
 *     block.
 * <li>Under contention, each tenant gets an equal share of CPU time. A tenant may use capacity that the others leave unused.
 * <li>Memory is divided equally among active tenants. A tenant is idle after two seconds without a transaction, a block or an
 *     update from a peer. It then clears its caches, and runs periodic tasks only every 10 to 20 seconds.
 * </ul>
 *
 * <p>Threads are reused across tenants, so callbacks must remove any thread-local values that they set.
 */
@Experimental
public final class LedgerHost implements AutoCloseable {
    private final Limits limits;
    private final HostResources resources;

    private LedgerHost(Limits limits) {
        this.limits = limits;
        this.resources = HostResources.of(HostEnvironment.explaining(
                () -> HostBudget.shared(limits.processors(), limits.threads(), limits.memoryBytes())));
    }

    /**
     * Resource limits shared by all tenants of a host.
     *
     * @param processors the number of CPUs to share, and the signature verification parallelism per tenant; 1 to 1,024
     * @param threads the maximum number of threads, including those blocked on a disk or the application, and excluding one
     *     timer thread; 64 to 32,768
     * @param memoryBytes the heap for mempools and caches; at least 16 MiB
     */
    public record Limits(int processors, int threads, long memoryBytes) {
        private static final int MAX_PROCESSORS = 1_024;
        private static final int MIN_THREADS = 64;
        private static final int MAX_THREADS = 32_768;
        private static final int DEFAULT_THREADS = 2_048;
        private static final long MIN_MEMORY = 16L << 20;

        /** Throws {@link IllegalArgumentException} if a limit is out of range. */
        public Limits {
            if (processors < 1 || processors > MAX_PROCESSORS) {
                throw new IllegalArgumentException("processors must be from 1 to 1024, not " + processors);
            }
            if (threads < MIN_THREADS || threads > MAX_THREADS) {
                throw new IllegalArgumentException("threads must be from 64 to 32768, not " + threads);
            }
            if (memoryBytes < MIN_MEMORY) {
                throw new IllegalArgumentException("a host needs at least 16 MiB, not " + memoryBytes + " bytes");
            }
        }

        /** Returns the defaults: all processors, 2,048 threads, and a quarter of the maximum heap. */
        public static Limits defaults() {
            Runtime machine = Runtime.getRuntime();
            return new Limits(
                    Math.min(MAX_PROCESSORS, machine.availableProcessors()),
                    DEFAULT_THREADS,
                    Math.max(MIN_MEMORY, machine.maxMemory() / 4));
        }

        /** Returns a copy with the given number of processors. */
        public Limits withProcessors(int value) {
            return new Limits(value, threads, memoryBytes);
        }

        /** Returns a copy with the given maximum number of threads. */
        public Limits withThreads(int value) {
            return new Limits(processors, value, memoryBytes);
        }

        /** Returns a copy with the given memory budget, in bytes. */
        public Limits withMemory(long bytes) {
            return new Limits(processors, threads, bytes);
        }
    }

    /** Creates a host with the {@linkplain Limits#defaults() default limits}. Threads start lazily. */
    public static LedgerHost create() {
        return of(Limits.defaults());
    }

    /**
     * Creates a host with the given limits. Threads start lazily.
     *
     * @throws org.tallystick.model.LedgerException if the Java runtime cannot measure per-thread CPU time
     */
    public static LedgerHost of(Limits limits) {
        return new LedgerHost(Objects.requireNonNull(limits, "limits"));
    }

    /** Returns this host's limits. */
    public Limits limits() {
        return limits;
    }

    /**
     * Creates a runtime for a component that serves all tenants, such as a shared port. It gets the same fair share as a
     * tenant. The caller must close it. An exception that escapes a task is logged, and becomes a health
     * warning of every open ledger.
     *
     * @param name the thread name prefix
     * @throws org.tallystick.model.LedgerException if the host is closed
     */
    public NodeRuntime newRuntime(String name) {
        return resources.newRuntime(Objects.requireNonNull(name, "name"));
    }

    HostResources resources() {
        return resources;
    }

    /** Closes all open ledgers and runtimes, and waits for all threads to exit, except those that are blocked. Idempotent. */
    @Override
    public void close() {
        resources.close();
    }
}
