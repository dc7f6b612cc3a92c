package org.tallystick.benchmarks.lab;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.chain.ExecutionBenchmark;
import org.tallystick.benchmarks.crypto.BatchVerifyBenchmark;
import org.tallystick.benchmarks.crypto.SignBenchmark;
import org.tallystick.benchmarks.crypto.VerifyBenchmark;
import org.tallystick.benchmarks.hashing.HashBenchmark;
import org.tallystick.benchmarks.network.RoundTripBenchmark;
import org.tallystick.testkit.sim.SimCosts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the simulator's processor costs with the project's JMH benchmarks. */
@Command(
        name = "calibrate",
        sortOptions = false,
        description = {
            "Measures this machine's processor costs with JMH, for --costs.",
            "Takes about a minute. Run it on an idle machine."
        })
final class CalibrateCommand implements Callable<Integer> {
    private static final int ITERATIONS = 5;
    private static final TimeValue ITERATION_TIME = TimeValue.milliseconds(500);
    private static final int BATCH = 32;

    /** A round trip has two sends and two receives. */
    private static final int OPERATIONS_PER_ROUND_TRIP = 4;

    @Option(names = "--out", paramLabel = "FILE", required = true, description = "The properties file to write.")
    private Path out;

    @Override
    public Integer call() throws IOException, InterruptedException, RunnerException {
        Files.createDirectories(out.toAbsolutePath().getParent());
        String commit = SourceVersion.read(List.of()).text();
        long sign = measure(SignBenchmark.class, "sign", Map.of(), 6);
        long verify = measure(VerifyBenchmark.class, "portableKnownKey", Map.of(), 8);
        long batchMean = measure(BatchVerifyBenchmark.class, "batchOfKnownKeys", Map.of("size", "" + BATCH), 8);
        long hash = measure(HashBenchmark.class, "hash", Map.of("size", "1024"), 2);
        long execute = measure(ExecutionBenchmark.class, "build", Map.of(), 12);
        long roundTrip = measure(RoundTripBenchmark.class, "message", Map.of(), 30);
        SimCosts costs = new SimCosts(
                Runtime.getRuntime().availableProcessors(),
                sign,
                verify,
                Math.max(0, (BATCH * batchMean - verify) / (BATCH - 1)),
                hash,
                execute,
                roundTrip / OPERATIONS_PER_ROUND_TRIP);
        Files.writeString(out, new Calibration(costs, machine(), Calibration.COMMAND, commit).text());
        printLine("Written to %s", out);
        return ExitStatus.PASSED;
    }

    /** Returns the median over the iterations of the CPU nanoseconds per operation. The fork has the JVM's default flags. */
    private static long measure(Class<?> suite, String method, Map<String, String> parameters, int warmUps)
            throws RunnerException {
        ChainedOptionsBuilder options = new OptionsBuilder()
                .include("^" + Pattern.quote(suite.getName() + "." + method) + "$")
                .addProfiler(CpuTimeProfiler.class)
                .forks(1)
                .jvmArgs("-Xmx2g", "--enable-native-access=ALL-UNNAMED")
                .warmupIterations(warmUps)
                .warmupTime(ITERATION_TIME)
                .measurementIterations(ITERATIONS)
                .measurementTime(ITERATION_TIME)
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT);
        parameters.forEach(options::param);
        double nanos = new Runner(options.build())
                .runSingle()
                .getSecondaryResults()
                .get(CpuTimeProfiler.RESULT)
                .getStatistics()
                .getPercentile(50);
        printLine("%-40s %,10.0f ns", suite.getSimpleName() + "." + method, nanos);
        return Math.round(nanos);
    }

    private static String machine() throws IOException {
        Path cpuInfo = Path.of("/proc/cpuinfo");
        List<String> lines = Files.isReadable(cpuInfo) ? Files.readAllLines(cpuInfo) : List.of();
        String processor = lines.stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
        return processor + ", " + System.getProperty("os.name") + ", Java " + System.getProperty("java.version");
    }
}
