package org.tallystick.benchmarks.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

class HotPathStepTest {
    private static final HotPathStep HASHING = HotPathStep.ALL.get(0);
    private static final String SUITE = "hashing.MerkleBenchmark";

    @Test
    void eachStepSelectsOneBenchmarkAndItsLimitsWithOneValueOfEachParameter() {
        for (HotPathStep step : HotPathStep.ALL) {
            Options options = step.select(new OptionsBuilder(), new OptionsBuilder().build())
                    .build();
            Pattern included = Pattern.compile(options.getIncludes().get(0));
            List<String> selected = Arrays.stream(step.suite().getMethods())
                    .filter(method -> method.isAnnotationPresent(Benchmark.class))
                    .map(Method::getName)
                    .filter(name -> included.matcher(step.suite().getName() + "." + name)
                            .find())
                    .toList();
            assertThat(selected).as(step.title()).anyMatch(name -> name.startsWith("raw"));
            assertThat(selected).filteredOn(name -> !name.startsWith("raw")).containsExactly(step.method());
            assertThat(Arrays.stream(step.suite().getFields())
                            .filter(field -> field.isAnnotationPresent(Param.class))
                            .map(Field::getName))
                    .containsExactlyInAnyOrderElementsOf(step.parameters().keySet());
        }
    }

    @Test
    void theOptionsOfTheUserGoFirst() {
        Options given = new OptionsBuilder().forks(3).build();
        assertThat(HASHING.select(new OptionsBuilder(), given)
                        .build()
                        .getForkCount()
                        .get())
                .isEqualTo(3);
    }

    @Test
    void aStepIsComparedWithTheFastestBaselineOfItsClass() {
        List<JmhScore> run = List.of(
                rate(SUITE, "rawJdk", 1_250),
                rate(SUITE, "rawCorretto", 2_000),
                rate("codec.BlockCodecBenchmark", "rawTwoHashes", 9_000),
                rate(SUITE, "root", 1_000));
        assertThat(HASHING.line(run)).containsPattern("1000.00 +5 % +500.00 +rawCorretto +0.50$");
    }

    @Test
    void timesAreReadInTheirUnits() {
        assertThat(new JmhScore(SUITE, "root", "", 2_500, 0, "ns/op", false, OptionalDouble.empty()).micros())
                .isEqualTo(2.5);
    }

    @Test
    void aStepWithoutALimitIsNotReported() {
        assertThatIllegalStateException()
                .isThrownBy(() -> HASHING.line(List.of(rate(SUITE, "root", 1_000))))
                .withMessageContaining("bench.sh jmh MerkleBenchmark");
    }

    private static JmhScore rate(String suite, String name, double perSecond) {
        return new JmhScore(suite, name, "", perSecond, perSecond / 20, "ops/s", true, OptionalDouble.empty());
    }
}
