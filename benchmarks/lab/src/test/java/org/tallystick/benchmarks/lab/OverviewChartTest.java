package org.tallystick.benchmarks.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.benchmarks.Checkout;

/** Keeps the README's chart, its data and the text beside it in step with the code. */
class OverviewChartTest {
    private static final Path IMAGES = Checkout.root().resolve("ledger-core/docs/images");
    private static final String REDRAW =
            "The chart is stale. Run: sh benchmarks/bench.sh lab chart --out ledger-core/docs/images";
    private static final String REWRITE = "Correct the text beside the chart, in README.md and comparing-engines.md";
    private static final String CRASH = FaultPlan.LEADER_CRASH;
    private static final double TOLERANCE_PERCENT = 3;

    /** Means that differ by less than this fraction are level. */
    private static final double LEVEL = 0.05;

    private static OverviewData data;

    @BeforeAll
    static void readTheData() throws IOException {
        data = OverviewData.parse(Files.readString(IMAGES.resolve("engines.csv")));
    }

    /** Each series has another seed than the previous one, so that the crashes strike every validator. */
    static List<Arguments> series() {
        List<Arguments> series = new ArrayList<>();
        for (String faults : OverviewData.FAULTS) {
            for (String engine : OverviewData.ENGINES) {
                series.add(Arguments.of(engine, faults, 1 + series.size() % OverviewData.SEEDS));
            }
        }
        return series;
    }

    @ParameterizedTest
    @MethodSource("series")
    @Tag("slow")
    void theCodeGivesThePublishedResults(String engine, String faults, int seed) {
        Map<String, Object> result = OverviewData.run(engine, faults, seed).measure();
        assertThat(result.get("victims"))
                .as(REDRAW)
                .hasToString(data.cells(engine, faults, "victims").get(seed - 1));
        for (String metric : OverviewData.METRICS) {
            assertThat(ResultValues.number(result, metric))
                    .as("%s (%s)", REDRAW, metric)
                    .isCloseTo(data.values(engine, faults, metric).get(seed - 1), withinPercentage(TOLERANCE_PERCENT));
        }
    }

    @Test
    void thePublishedChartIsDrawnFromThePublishedData() throws IOException {
        assertThat(data.rows()).as(REDRAW).hasSameSizeAs(OverviewData.runs());
        assertThat(Files.readString(IMAGES.resolve("engines.svg")))
                .withFailMessage(REDRAW)
                .isEqualToNormalizingNewlines(OverviewChart.svg(data));
    }

    @Test
    void theReadmeNamesTheEnginesThatBeatBft() throws IOException {
        assertThat(text("README.md"))
                .as(REWRITE)
                .contains(
                        "The default engine, `bft`, [is not the fastest]",
                        "Without faults, " + betterThanBft("", OverviewData.MEDIAN) + " have a lower latency",
                        "With a crash, " + betterThanBft(CRASH, OverviewData.MEDIAN) + " have a lower median",
                        "Without faults, " + betterThanBft("", OverviewData.BYTES) + " send fewer bytes per request.");
    }

    @Test
    void theGuideNamesTheEnginesThatBeatBft() throws IOException {
        String levelTails = names(engine -> ratioToBft(engine, CRASH, OverviewData.TAIL) < 1 + LEVEL);
        assertThat(text("ledger-core/docs/extend/comparing-engines.md"))
                .as(REWRITE)
                .contains(
                        "faults.** " + betterThanBft("", OverviewData.MEDIAN) + " have a lower median and 99th",
                        "crash.** " + betterThanBft(CRASH, OverviewData.MEDIAN) + " have a lower median.",
                        "every engine waits for a view timeout; " + levelTails + " are level with `bft`.",
                        "Traffic.** " + betterThanBft("", OverviewData.BYTES) + " send fewer bytes per request.",
                        "Means within " + Math.round(100 * LEVEL) + " % count as level.");
        assertThat(betterThanBft("", OverviewData.TAIL)).as(REWRITE).isEqualTo(betterThanBft("", OverviewData.MEDIAN));
        assertThat(betterThanBft(CRASH, OverviewData.TAIL)).as(REWRITE).isEmpty();
        int viewTimeout = OverviewData.run("bft", CRASH, 1).manifest().timeout();
        for (String engine : OverviewData.ENGINES) {
            assertThat(data.estimate(engine, CRASH, OverviewData.TAIL).mean())
                    .as(REWRITE)
                    .isGreaterThan(viewTimeout);
        }
    }

    private static String text(String document) throws IOException {
        return Files.readString(Checkout.root().resolve(document)).replaceAll("\\s+", " ");
    }

    private static String betterThanBft(String faults, String metric) {
        return names(engine -> ratioToBft(engine, faults, metric) < 1 - LEVEL);
    }

    /** Lists engines other than {@code bft} as the documents do: "`a`, `b` and `c`". */
    private static String names(Predicate<String> filter) {
        return OverviewData.ENGINES.stream()
                .filter(engine -> !engine.equals("bft") && filter.test(engine))
                .map(engine -> "`" + engine + "`")
                .collect(Collectors.joining(", "))
                .replaceFirst(", (`\\w+`)$", " and $1");
    }

    private static double ratioToBft(String engine, String faults, String metric) {
        return data.estimate(engine, faults, metric).mean()
                / data.estimate("bft", faults, metric).mean();
    }
}
