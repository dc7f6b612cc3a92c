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
 * @param suite the class of the benchmark; its {@code raw} methods are the limits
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

    /** Selects the benchmark and its limits, with short runs where the user's options say nothing else. */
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
     * The line under {@link #HEADING}: the step beside the fastest of its limits.
     *
     * @throws IllegalStateException if the run lacks the benchmark or all of its limits
     */
    String line(List<Figure> run) {
        Figure figure = required(run.stream().filter(this::isMeasuredBy).findFirst());
        Figure limit = required(run.stream().filter(figure::hasLimit).min(Comparator.comparing(Figure::micros)));
        return String.format(
                Locale.ROOT,
                "%-32s %10.2f %6.0f %% %10.2f  %-12s %.2f",
                title,
                figure.micros(),
                100 * figure.error() / figure.score(),
                limit.micros(),
                limit.name(),
                figure.ratioTo(limit));
    }

    private boolean isMeasuredBy(Figure figure) {
        return suite.getName().endsWith("." + figure.suite()) && figure.name().equals(method);
    }

    private Figure required(Optional<Figure> figure) {
        return figure.orElseThrow(() -> new IllegalStateException(
                "a benchmark has failed; \"bench.sh jmh " + suite.getSimpleName() + "\" shows why"));
    }
}
