package org.tallystick.benchmarks.load.driver;

import java.util.List;
import org.tallystick.benchmarks.cluster.counters.Counter;
import org.tallystick.benchmarks.cluster.counters.CounterReading;
import org.tallystick.benchmarks.cluster.counters.ThreadCounters;
import org.tallystick.benchmarks.fixture.ProcessUsage;

/**
 * The CPU time of some JVMs, in nanoseconds.
 *
 * @param total that of all threads
 * @param compilers that of the JIT compilers; 0 on platforms other than Linux
 */
record CpuUsage(long total, long compilers) {
    /** Reads the time that the processes have used so far. */
    static CpuUsage of(List<ProcessHandle> processes) {
        long total = processes.stream()
                .mapToLong(process -> ProcessUsage.cpu(process).toNanos())
                .sum();
        long compilers = processes.stream()
                .flatMap(process -> ThreadCounters.of(process).stream())
                .filter(reading ->
                        reading.counter() == Counter.CPU_MS && reading.thread().contains(" Compiler"))
                .mapToLong(CounterReading::value)
                .sum();
        return new CpuUsage(total, compilers);
    }

    /** Returns the compilers' share of the CPU time since an earlier reading; 1 if it is unknown. */
    double compilerShareSince(CpuUsage earlier) {
        if (compilers == 0 || total <= earlier.total) {
            return 1;
        }
        return Math.max(0, compilers - earlier.compilers) / (double) (total - earlier.total);
    }
}
