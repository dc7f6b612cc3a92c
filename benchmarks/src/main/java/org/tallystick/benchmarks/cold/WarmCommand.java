package org.tallystick.benchmarks.cold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures a cluster's JVM warm-up, with and without JIT tuning. */
@Command(
        name = "warm",
        sortOptions = false,
        description = {
            "Plots the throughput of a new cluster during JVM warm-up.",
            "Runs 800 clients twice: with JVM defaults, and with the standalone node's JIT settings."
                    + " Writes warm.svg and warm.json."
        })
public final class WarmCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--for", paramLabel = "TIME", description = "The length of each run, from 2m to 1h. Default: 4m.")
    private Duration length = Duration.ofMinutes(4);

    @Option(names = "--out", paramLabel = "DIR", description = "Output directory. Default: benchmarks/target/warm.")
    private Path out;

    private WarmCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (length.toMinutes() < 2 || length.compareTo(Duration.ofHours(1)) > 0) {
            throw new ParameterException(spec.commandLine(), "--for must be from 2m to 1h.");
        }
        Path directory = Files.createDirectories(out == null ? Checkout.target("warm") : out);
        Map<String, BenchmarkVariant> variants = new LinkedHashMap<>();
        variants.put("JVM defaults", BenchmarkVariant.plain(Checkout.root()));
        variants.put("compiler settings", BenchmarkVariant.tuned(Checkout.root()));
        WarmingCurves curves = WarmingCurves.measure(variants, (int) length.toSeconds());
        Files.writeString(directory.resolve("warm.svg"), curves.svg());
        Json.write(directory.resolve("warm.json"), curves.fields());
        curves.lines().forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().println("The chart is " + directory.resolve("warm.svg"));
        return ExitStatus.PASSED;
    }
}
