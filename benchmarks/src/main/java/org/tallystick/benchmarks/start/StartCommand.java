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
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts single nodes, again and again, and beside them JVMs that do nothing; reports medians. */
@Command(
        name = "start",
        sortOptions = false,
        description = {
            "Measures the start time and the idle memory of one node.",
            "Times a node from the start of its JVM until it is ready: the first time, when it makes"
                    + " keys, genesis and store, and again. A JVM that does nothing runs beside it for" + " comparison."
        })
public final class StartCommand implements Callable<Integer> {
    /** What a process prints when it is ready. */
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

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to FILE.")
    private Path json;

    private StartCommand() {}

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("tallystick-start-");
        try {
            Map<String, Object> figures = measure(directory);
            figures.forEach((name, value) -> System.out.printf(Locale.ROOT, "  %-28s %s%n", name, value));
            if (json != null) {
                Json.write(json, figures);
            }
        } finally {
            TemporaryDirectory.delete(directory);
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
            try (Started node = Started.of(flags(), ReadyNode.class, own)) {
                first[i] = node.readyMillis();
            }
            try (Started node = Started.of(flags(), ReadyNode.class, own)) {
                again[i] = node.readyMillis();
                processor[i] = node.processorMillis();
            }
            try (Started jvm = Started.of(flags(), BareJvm.class, List.of())) {
                bare[i] = jvm.readyMillis();
            }
        }
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("java", System.getProperty("java.version"));
        figures.put("flags", flags);
        figures.put("ready_first_ms", median(first));
        figures.put("ready_again_ms", median(again));
        figures.put("ready_again_max_ms", max(again));
        figures.put("ready_again_processor_ms", median(processor));
        figures.put("bare_jvm_ready_ms", median(bare));
        memory(directory, figures);
        return figures;
    }

    private void memory(Path directory, Map<String, Object> figures) throws IOException, InterruptedException {
        int looks = Math.max(1, Math.min(3, runs));
        double[] node = new double[looks];
        double[] bare = new double[looks];
        double[] nodeOwn = new double[looks];
        double[] bareOwn = new double[looks];
        for (int i = 0; i < looks; i++) {
            try (Started nodeJvm = Started.of(
                            flags(),
                            ReadyNode.class,
                            List.of(directory.resolve("node-0").toString()));
                    Started bareJvm = Started.of(flags(), BareJvm.class, List.of())) {
                TimeUnit.MILLISECONDS.sleep(idleMillis);
                node[i] = nodeJvm.mebibytes("VmRSS");
                bare[i] = bareJvm.mebibytes("VmRSS");
                nodeOwn[i] = nodeJvm.mebibytes("RssAnon");
                bareOwn[i] = bareJvm.mebibytes("RssAnon");
            }
        }
        figures.put("idle_rss_mib", median(node));
        figures.put("bare_jvm_rss_mib", median(bare));
        figures.put("idle_rss_above_bare_mib", round(median(node) - median(bare)));
        figures.put("idle_anonymous_mib", median(nodeOwn));
        figures.put("bare_jvm_anonymous_mib", median(bareOwn));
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
