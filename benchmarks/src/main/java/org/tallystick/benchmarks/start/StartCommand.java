package org.tallystick.benchmarks.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.Median;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Repeatedly starts a single node and an empty baseline JVM, and reports the medians. */
@Command(
        name = "start",
        sortOptions = false,
        description = {
            "Measures the start time and the idle memory of one node.",
            "Times a node from JVM launch until it is ready, both on first start, when it creates keys,"
                    + " genesis and store, and on restart. An empty JVM is the baseline."
        })
public final class StartCommand implements Callable<Integer> {
    /** The line that a process prints when it is ready. */
    static final String READY = "ready";

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "7",
            description = "Starts of each kind. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(
            names = "--idle",
            paramLabel = "MILLIS",
            defaultValue = "5000",
            description = "Idle time before the memory is read. Default: ${DEFAULT-VALUE}.")
    private long idleMillis;

    @Option(
            names = "--flags",
            paramLabel = "FLAGS",
            defaultValue = "",
            description = "Flags of the measured JVMs. Default: none.")
    private String flags;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results to FILE.")
    private Path json;

    private StartCommand() {}

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("tallystick-start-");
        try {
            Map<String, Object> results = measure(directory);
            results.forEach((name, value) -> System.out.printf(Locale.ROOT, "  %-28s %s%n", name, value));
            if (json != null) {
                Json.write(json, results);
            }
        } finally {
            AtomicFiles.deleteTree(directory);
        }
        return ExitStatus.PASSED;
    }

    private Map<String, Object> measure(Path directory) throws IOException, InterruptedException {
        double[] first = new double[runs];
        double[] again = new double[runs];
        double[] processor = new double[runs];
        double[] bare = new double[runs];
        for (int i = 0; i < runs; i++) {
            List<String> own = List.of(
                    Files.createDirectory(directory.resolve("node-" + i)).toString());
            try (StartedProcess node = StartedProcess.of(flags(), ReadyNode.class, own)) {
                first[i] = node.readyMillis();
            }
            try (StartedProcess node = StartedProcess.of(flags(), ReadyNode.class, own)) {
                again[i] = node.readyMillis();
                processor[i] = node.cpuMillis();
            }
            try (StartedProcess jvm = StartedProcess.of(flags(), BareJvm.class, List.of())) {
                bare[i] = jvm.readyMillis();
            }
        }
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("java", System.getProperty("java.version"));
        results.put("flags", flags);
        results.put("ready_first_ms", median(first));
        results.put("ready_again_ms", median(again));
        results.put("ready_again_max_ms", max(again));
        results.put("ready_again_processor_ms", median(processor));
        results.put("bare_jvm_ready_ms", median(bare));
        memory(directory, results);
        return results;
    }

    private void memory(Path directory, Map<String, Object> results) throws IOException, InterruptedException {
        int looks = Math.max(1, Math.min(3, runs));
        double[] node = new double[looks];
        double[] bare = new double[looks];
        double[] nodeOwn = new double[looks];
        double[] bareOwn = new double[looks];
        for (int i = 0; i < looks; i++) {
            try (StartedProcess nodeJvm = StartedProcess.of(
                            flags(),
                            ReadyNode.class,
                            List.of(directory.resolve("node-0").toString()));
                    StartedProcess bareJvm = StartedProcess.of(flags(), BareJvm.class, List.of())) {
                TimeUnit.MILLISECONDS.sleep(idleMillis);
                node[i] = nodeJvm.mebibytes("VmRSS");
                bare[i] = bareJvm.mebibytes("VmRSS");
                nodeOwn[i] = nodeJvm.mebibytes("RssAnon");
                bareOwn[i] = bareJvm.mebibytes("RssAnon");
            }
        }
        results.put("idle_rss_mib", median(node));
        results.put("bare_jvm_rss_mib", median(bare));
        results.put("idle_rss_above_bare_mib", round(median(node) - median(bare)));
        results.put("idle_anonymous_mib", median(nodeOwn));
        results.put("bare_jvm_anonymous_mib", median(bareOwn));
    }

    private List<String> flags() {
        return flags.isBlank() ? List.of() : List.of(flags.trim().split("\\s+"));
    }

    private static double median(double[] values) {
        return round(Median.of(values));
    }

    private static double max(double[] values) {
        return round(Arrays.stream(values).max().orElse(0));
    }

    private static double round(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
