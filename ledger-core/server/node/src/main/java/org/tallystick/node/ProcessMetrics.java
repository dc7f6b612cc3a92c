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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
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
        Map<String, String> versions = new TreeMap<>(Map.of(
                "version", build.version(),
                "protocol", Integer.toString(build.protocol()),
                "java_version", build.javaVersion()));
        add(all, "tallystick_build_info", "The versions of Tallystick and Java; always 1", versions, 1);
        long diskBytes = directory.getTotalSpace();
        if (diskBytes > 0) {
            add(all, "tallystick_disk_size_bytes", "Size of the file system of the node's directory", (double)
                    diskBytes);
            add(all, "tallystick_disk_free_bytes", "Space that the node can still use there", (double)
                    directory.getUsableSpace());
        }
        addProcess(all);
        if (ModuleLayer.boot().findModule("java.management").isPresent()) {
            Jvm.addTo(all);
        }
        return List.copyOf(all);
    }

    private static void addProcess(List<Series> all) {
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(time -> add(
                        all,
                        "process_cpu_seconds_total",
                        "User and system CPU time",
                        (double) time.toMillis() / MILLIS_PER_SECOND));
        readNumber("status", "VmRSS:")
                .ifPresent(size -> add(all, "process_resident_memory_bytes", "Resident memory", size * KIBIBYTE));
        readNumber("status", "VmSize:")
                .ifPresent(size -> add(all, "process_virtual_memory_bytes", "Virtual memory", size * KIBIBYTE));
        Optional.ofNullable(PROC.resolve("fd").toFile().list())
                .ifPresent(open -> add(all, "process_open_fds", "Open file descriptors", open.length));
        readNumber("limits", "Max open files")
                .ifPresent(limit -> add(all, "process_max_fds", "The limit of open file descriptors", limit));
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

    private static void add(List<Series> all, String name, String help, double value) {
        add(all, name, help, Map.of(), value);
    }

    private static void add(List<Series> all, String name, String help, Map<String, String> labels, double value) {
        all.add(new Series(
                name, name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE, help, "", labels, value));
    }

    @Override
    public void close() {}

    /** Loaded only if the Java runtime has {@code java.management}. */
    private static final class Jvm {
        private Jvm() {}

        static void addTo(List<Series> all) {
            double startMillis = (double) ManagementFactory.getRuntimeMXBean().getStartTime();
            add(all, "process_start_time_seconds", "When the process started", startMillis / MILLIS_PER_SECOND);
            addAreas(all, "jvm_memory_used_bytes", "Used memory", MemoryUsage::getUsed);
            addAreas(all, "jvm_memory_committed_bytes", "Committed memory", MemoryUsage::getCommitted);
            addAreas(all, "jvm_memory_max_bytes", "Maximum memory; -1 if there is none", MemoryUsage::getMax);
            addPools(all, "jvm_memory_pool_used_bytes", "Used memory of a pool", MemoryPoolMXBean::getUsage);
            addPools(
                    all,
                    "jvm_memory_pool_collection_used_bytes",
                    "Used memory of a pool after its last collection",
                    MemoryPoolMXBean::getCollectionUsage);
            ManagementFactory.getGarbageCollectorMXBeans().forEach(collector -> addCollector(all, collector));
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            add(all, "jvm_threads_current", "Live threads", threads.getThreadCount());
            add(all, "jvm_threads_daemon", "Live daemon threads", threads.getDaemonThreadCount());
            add(all, "jvm_threads_peak", "The highest number of live threads", threads.getPeakThreadCount());
            add(all, "jvm_threads_started_total", "Started threads", (double) threads.getTotalStartedThreadCount());
            int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
            add(all, "jvm_classes_currently_loaded", "Loaded classes", classes);
        }

        private static void addAreas(List<Series> all, String name, String help, ToDoubleFunction<MemoryUsage> value) {
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            add(all, name, help, Map.of("area", "heap"), value.applyAsDouble(memory.getHeapMemoryUsage()));
            add(all, name, help, Map.of("area", "nonheap"), value.applyAsDouble(memory.getNonHeapMemoryUsage()));
        }

        private static void addPools(
                List<Series> all, String name, String help, Function<MemoryPoolMXBean, MemoryUsage> usageOf) {
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                Optional.ofNullable(usageOf.apply(pool))
                        .ifPresent(usage ->
                                add(all, name, help, Map.of("pool", pool.getName()), (double) usage.getUsed()));
            }
        }

        private static void addCollector(List<Series> all, GarbageCollectorMXBean collector) {
            String name = "jvm_gc_collection_seconds";
            String help = "Time spent in a garbage collector";
            Map<String, String> labels = Map.of("gc", collector.getName());
            double seconds = (double) collector.getCollectionTime() / MILLIS_PER_SECOND;
            all.add(new Series(
                    name, MetricType.SUMMARY, help, "_count", labels, (double) collector.getCollectionCount()));
            all.add(new Series(name, MetricType.SUMMARY, help, "_sum", labels, seconds));
        }
    }
}
