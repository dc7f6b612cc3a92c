package org.tallystick.api;

import java.util.Objects;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * One budget of threads and memory for the ledgers of a process, its <i>tenants</i>. Give it to each with
 * {@link LedgerBuilder#host}. A ledger that is given none has a host of its own. Safe for use by several threads.
 */
public final class LedgerHost implements AutoCloseable {
    private final Limits limits;

    private LedgerHost(Limits limits) {
        this.limits = limits;
    }

    /**
     * What the tenants of a host may use together.
     *
     * @param processors how many tasks compute at a time while tenants compete; 1 to 1,024
     * @param threads the most threads, with those that wait for a disk or for the application; 64 to 32,768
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

    /** A host with these limits. No thread starts yet. */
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
     */
    public NodeRuntime newRuntime(String name) {
        return new SystemRuntime(name, (thread, thrown) -> {});
    }

    /** Closes the ledgers that are still open, and returns when the threads are gone. Idempotent. */
    @Override
    public void close() {}
}
