package org.tallystick.benchmarks.cluster.counters;

import com.sun.management.ThreadMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.tallystick.benchmarks.fixture.ProcessUsage;

/** Reads CPU time, context switches and allocation by thread. Without {@code /proc}, CPU time is that of the whole process. */
public final class ThreadCounters {
    /** Linux cuts a thread's name to this length, which leaves the same text for all threads of a node. */
    private static final int KERNEL_NAME_LENGTH = 15;

    private static final Pattern NODE_PREFIX = Pattern.compile("^tallystick-|\\b[0-9a-f]{8}[-/]|-[0-9a-f]{8}\\b");
    private static final Pattern NUMBER_SUFFIX = Pattern.compile("[-#\\d]+$");

    private ThreadCounters() {}

    /** Reads all threads of this process, including those of the JVM and of RocksDB. */
    public static List<CounterReading> ofThisProcess() {
        ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Thread> threads = javaThreads();
        List<CounterReading> readings = ofProcess(
                ProcessHandle.current(), (kernelName, cpuNanos) -> javaName(kernelName, cpuNanos, threads, bean));
        for (Thread thread : threads) {
            long bytes = Math.max(0, bean.getThreadAllocatedBytes(thread.getId()));
            readings.add(new CounterReading(
                    Counter.ALLOCATED_BYTES, Long.toString(thread.getId()), groupOf(thread.getName()), bytes));
        }
        return readings;
    }

    /** Unlike {@link Thread#getAllStackTraces}, this does not pause the threads. */
    private static List<Thread> javaThreads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        return List.of(Arrays.copyOf(threads, root.enumerate(threads)));
    }

    /** Reads the threads of another process, without allocation. All threads of the library have one name there. */
    public static List<CounterReading> of(ProcessHandle process) {
        return ofProcess(
                process, (kernelName, cpuNanos) -> kernelName.startsWith("tallystick") ? "tallystick" : kernelName);
    }

    private static List<CounterReading> ofProcess(ProcessHandle process, BiFunction<String, Long, String> fullName) {
        List<CounterReading> readings = new ArrayList<>();
        File[] tasks = new File("/proc/" + process.pid() + "/task").listFiles();
        for (File task : tasks == null ? new File[0] : tasks) {
            readings.addAll(ofTask(task.toPath(), fullName));
        }
        if (readings.isEmpty()) {
            readings.add(
                    CounterReading.of(Counter.CPU_MS, ProcessUsage.cpu(process).toNanos()));
        }
        return readings;
    }

    private static List<CounterReading> ofTask(Path task, BiFunction<String, Long, String> fullName) {
        try {
            String status = Files.readString(task.resolve("status"), StandardCharsets.ISO_8859_1);
            String schedule = Files.readString(task.resolve("schedstat"), StandardCharsets.ISO_8859_1);
            long cpuNanos = Long.parseLong(schedule.substring(0, schedule.indexOf(' ')));
            String id = task.getFileName().toString();
            String name = groupOf(fullName.apply(field(status, "Name:"), cpuNanos));
            long voluntary = Long.parseLong(field(status, "\nvoluntary_ctxt_switches:"));
            long involuntary = Long.parseLong(field(status, "\nnonvoluntary_ctxt_switches:"));
            return List.of(
                    new CounterReading(Counter.CPU_MS, id, name, cpuNanos),
                    new CounterReading(Counter.VOLUNTARY_SWITCHES, id, name, voluntary),
                    new CounterReading(Counter.INVOLUNTARY_SWITCHES, id, name, involuntary));
        } catch (IOException | NumberFormatException e) {
            return List.of(); // the thread has ended, or this kernel lacks the statistics
        }
    }

    private static String field(String status, String label) {
        int start = status.indexOf(label) + label.length();
        return status.substring(start, status.indexOf('\n', start)).strip();
    }

    /** Java does not expose a thread's kernel id. Both report the same CPU clock, so the nearest time identifies the thread. */
    private static String javaName(String kernelName, long cpuNanos, List<Thread> threads, ThreadMXBean bean) {
        if (kernelName.length() < KERNEL_NAME_LENGTH) {
            return kernelName;
        }
        String name = kernelName;
        long nearest = Long.MAX_VALUE;
        for (Thread thread : threads) {
            if (thread.getName().startsWith(kernelName)) {
                long distance = Math.abs(bean.getThreadCpuTime(thread.getId()) - cpuNanos);
                if (distance < nearest) {
                    nearest = distance;
                    name = thread.getName();
                }
            }
        }
        return name;
    }

    /** Removes the node's id and the thread's number, so that a pool has one name on all nodes. */
    static String groupOf(String threadName) {
        String name = NUMBER_SUFFIX
                .matcher(NODE_PREFIX.matcher(threadName).replaceAll(""))
                .replaceFirst("");
        return name.isEmpty() ? "tallystick" : name;
    }
}
