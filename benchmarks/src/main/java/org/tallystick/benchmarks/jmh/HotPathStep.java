package org.tallystick.benchmarks.jmh;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;
import org.tallystick.benchmarks.chain.VoucherBenchmark;
import org.tallystick.benchmarks.codec.BlockCodecBenchmark;
import org.tallystick.benchmarks.hashing.MerkleBenchmark;
import org.tallystick.benchmarks.validation.AdmissionBenchmark;

/**
 * A step that every node takes for each transaction, and the benchmark that stands for it in {@code jmh hot-path}.
 *
 * @param title what one operation is
 * @param suite the class of the benchmark; its {@code raw} methods are the baselines
 * @param method the benchmark
 * @param parameters one value for each parameter of the class
 * @param warmUps the iterations that its code needs to be compiled
 */
record HotPathStep(String title, Class<?> suite, String method, Map<String, String> parameters, int warmUps) {
    static final List<HotPathStep> ALL = List.of(
            new HotPathStep(
                    "hashing: root of 1,000 leaves", MerkleBenchmark.class, "root", Map.of("leaves", "1000"), 4),
            new HotPathStep("decoding: a transfer in a block", BlockCodecBenchmark.class, "decode", Map.of(), 5),
            new HotPathStep("validation: bytes to mempool", AdmissionBenchmark.class, "full", Map.of(), 16),
            new HotPathStep("contract: an instrumented call", VoucherBenchmark.class, "call", Map.of(), 20));

    static final String HEADING = String.format(
            Locale.ROOT, "%-32s %10s %8s %10s  %-12s %s", "step", "us", "+-", "limit, us", "limit", "share of limit");

    private static final int ITERATIONS = 6;
    private static final TimeValue ITERATION_TIME = TimeValue.milliseconds(500);

    /** Selects the benchmark and its baselines, with short runs unless the user's options override them. */
    ChainedOptionsBuilder select(ChainedOptionsBuilder options, Options given) {
        parameters.forEach(options::param);
        return options.include("^" + Pattern.quote(suite.getName()) + "\\.(" + method + "|raw\\w+)$")
                .forks(given.getForkCount().orElse(1))
                .warmupIterations(given.getWarmupIterations().orElse(warmUps))
                .warmupTime(given.getWarmupTime().orElse(ITERATION_TIME))
                .measurementIterations(given.getMeasurementIterations().orElse(ITERATIONS))
                .measurementTime(given.getMeasurementTime().orElse(ITERATION_TIME));
    }

    /**
     * Returns a row for {@link #HEADING} that compares the step with its fastest baseline.
     *
     * @throws IllegalStateException if the run lacks the benchmark or all of its baselines
     */
    String line(List<JmhScore> run) {
        JmhScore result = required(run.stream().filter(this::isMeasuredBy).findFirst());
        JmhScore limit = required(run.stream().filter(result::hasBaseline).min(Comparator.comparing(JmhScore::micros)));
        return String.format(
                Locale.ROOT,
                "%-32s %10.2f %6.0f %% %10.2f  %-12s %.2f",
                title,
                result.micros(),
                100 * result.error() / result.score(),
                limit.micros(),
                limit.name(),
                result.ratioTo(limit));
    }

    private boolean isMeasuredBy(JmhScore result) {
        return suite.getName().endsWith("." + result.suite()) && result.name().equals(method);
    }

    private JmhScore required(Optional<JmhScore> result) {
        return result.orElseThrow(() -> new IllegalStateException(
                "a benchmark has failed; \"bench.sh jmh " + suite.getSimpleName() + "\" shows why"));
    }
}
