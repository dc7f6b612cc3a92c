package org.tallystick.node;

import java.io.File;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.BuildInfo;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics.MetricType;
import org.tallystick.api.Metrics.Series;

/**
 * The metrics of the JVM and the process, under the names of the Prometheus Java client, with the {@link BuildInfo} and the free
 * space of a directory's file system. The standalone node has them. An application that has none of its own adds this service to
 * one ledger, or passes it to {@link NodeHost.Builder#metrics}.
 *
 * <p>Values are at most a second old. One that the platform lacks is left out: memory and file descriptors of the process need
 * Linux, and the JVM's metrics need the module {@code java.management}. It has no threads or other resources. Thread-safe.
 */
public final class ProcessMetrics implements LedgerService {
    /** Clients can make a node read its metrics often, and counting file descriptors takes time. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private static final Path PROC = Path.of("/proc/self");
    private static final double KIBIBYTE = 1024;
    private static final double MILLIS_PER_SECOND = 1000;

    private final File directory;
    private volatile Optional<Sample> latest = Optional.empty();

    private record Sample(long atNanos, List<Series> series) {}

    /** @param directory the node's directory, which need not exist yet */
    public ProcessMetrics(Path directory) {
        this.directory = directory.toFile();
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public List<Series> metrics() {
        long now = System.nanoTime();
        Sample sample = latest.filter(cached -> now - cached.atNanos() < MAX_AGE.toNanos())
                .orElseGet(() -> new Sample(now, read()));
        latest = Optional.of(sample);
        return sample.series();
    }

    private List<Series> read() {
        List<Series> all = new ArrayList<>();
        BuildInfo build = BuildInfo.current();
        all.add(Series.of(
                "tallystick_build_info",
                "The versions of Tallystick and Java; always 1",
                1,
                "version",
                build.version(),
                "protocol",
                Integer.toString(build.protocol()),
                "java_version",
                build.javaVersion()));
        long diskBytes = directory.getTotalSpace();
        if (diskBytes > 0) {
            all.add(Series.of(
                    "tallystick_disk_size_bytes", "Size of the file system of the node's directory", diskBytes));
            all.add(Series.of(
                    "tallystick_disk_free_bytes",
                    "Space that the node can still use in that file system",
                    directory.getUsableSpace()));
        }
        addProcess(all);
        if (ModuleLayer.boot().findModule("java.management").isPresent()) {
            Jvm.addTo(all);
        }
        return all.stream()
                .sorted(Comparator.comparing(Series::family))
                .toList(); // Prometheus needs each family in one group
    }

    private static void addProcess(List<Series> all) {
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(time -> all.add(Series.of(
                        "process_cpu_seconds_total",
                        "User and system CPU time",
                        (double) time.toMillis() / MILLIS_PER_SECOND)));
        readNumber("status", "VmRSS:")
                .ifPresent(size ->
                        all.add(Series.of("process_resident_memory_bytes", "Resident memory", size * KIBIBYTE)));
        readNumber("status", "VmSize:")
                .ifPresent(
                        size -> all.add(Series.of("process_virtual_memory_bytes", "Virtual memory", size * KIBIBYTE)));
        Optional.ofNullable(PROC.resolve("fd").toFile().list())
                .ifPresent(open -> all.add(Series.of("process_open_fds", "Open file descriptors", open.length)));
        readNumber("limits", "Max open files")
                .ifPresent(limit -> all.add(Series.of("process_max_fds", "The limit of open file descriptors", limit)));
    }

    /** Returns the number after a label at the start of a line, in one of the kernel's files about this process. */
    private static Optional<Double> readNumber(String file, String label) {
        try {
            Matcher line = Pattern.compile("(?m)^" + label + "\\s+(\\d+)")
                    .matcher(Files.readString(PROC.resolve(file), StandardCharsets.ISO_8859_1));
            return line.find() ? Optional.of(Double.valueOf(line.group(1))) : Optional.empty();
        } catch (IOException e) { // not Linux, or no file descriptor is left
            return Optional.empty();
        }
    }

    @Override
    public void close() {}

    /** Loaded only if the Java runtime has {@code java.management}. */
    private static final class Jvm {
        private Jvm() {}

        static void addTo(List<Series> all) {
            double startMillis = (double) ManagementFactory.getRuntimeMXBean().getStartTime();
            all.add(Series.of(
                    "process_start_time_seconds", "When the process started", startMillis / MILLIS_PER_SECOND));
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            addArea(all, "heap", memory.getHeapMemoryUsage());
            addArea(all, "nonheap", memory.getNonHeapMemoryUsage());
            ManagementFactory.getMemoryPoolMXBeans().forEach(pool -> addPool(all, pool));
            ManagementFactory.getGarbageCollectorMXBeans()
                    .forEach(collector -> all.addAll(summary(
                            "jvm_gc_collection_seconds",
                            "Time spent in a garbage collector",
                            collector,
                            "gc",
                            collector.getName())));
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            all.add(Series.of("jvm_threads_current", "Live threads", threads.getThreadCount()));
            all.add(Series.of("jvm_threads_daemon", "Live daemon threads", threads.getDaemonThreadCount()));
            all.add(Series.of("jvm_threads_peak", "The highest number of live threads", threads.getPeakThreadCount()));
            all.add(Series.of("jvm_threads_started_total", "Started threads", threads.getTotalStartedThreadCount()));
            int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
            all.add(Series.of("jvm_classes_currently_loaded", "Loaded classes", classes));
        }

        private static void addArea(List<Series> all, String area, MemoryUsage usage) {
            all.add(Series.of("jvm_memory_used_bytes", "Used memory", usage.getUsed(), "area", area));
            all.add(Series.of("jvm_memory_committed_bytes", "Committed memory", usage.getCommitted(), "area", area));
            all.add(Series.of(
                    "jvm_memory_max_bytes", "Maximum memory; -1 if there is none", usage.getMax(), "area", area));
        }

        private static void addPool(List<Series> all, MemoryPoolMXBean pool) {
            Optional.ofNullable(pool.getUsage())
                    .ifPresent(usage -> all.add(Series.of(
                            "jvm_memory_pool_used_bytes",
                            "Used memory of a pool",
                            usage.getUsed(),
                            "pool",
                            pool.getName())));
            Optional.ofNullable(pool.getCollectionUsage())
                    .ifPresent(usage -> all.add(Series.of(
                            "jvm_memory_pool_collection_used_bytes",
                            "Used memory of a pool after its last collection",
                            usage.getUsed(),
                            "pool",
                            pool.getName())));
        }

        private static List<Series> summary(
                String family, String help, GarbageCollectorMXBean collector, String label, String name) {
            Map<String, String> labels = Map.of(label, name);
            double seconds = (double) collector.getCollectionTime() / MILLIS_PER_SECOND;
            return List.of(
                    Series.sample(family, MetricType.SUMMARY, help, "_count", labels, (double)
                            collector.getCollectionCount()),
                    Series.sample(family, MetricType.SUMMARY, help, "_sum", labels, seconds));
        }
    }
}
