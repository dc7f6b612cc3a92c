package org.tallystick.benchmarks.soak.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.Json;

class MixedReportTest {
    private final MixedReport report = new MixedReport(512);

    @BeforeEach
    void addASteadyNode() {
        for (Resource resource : Resource.values()) {
            CriterionTest.hour(minute -> 20).forEach(reading -> report.add(resource, "node1", reading));
        }
        report.addPeak("node1", 400);
    }

    @Test
    void aSteadyRunPassesAndHasAPanelForEachResource(@TempDir Path directory) throws IOException {
        report.write(directory);

        assertThat(report.lines())
                .last()
                .asString()
                .startsWith("PASSED: 28,800 blocks")
                .contains("400 of 512 MiB");
        assertThat(Json.read(directory.resolve("mixed.json")))
                .containsEntry("good", true)
                .containsKey("live_heap");
        for (Resource resource : Resource.values()) {
            assertThat(directory.resolve("mixed.svg")).content().contains(resource.title());
        }
    }

    @Test
    void oneGrowingNodeFailsTheRun() {
        CriterionTest.hour(minute -> minute).forEach(reading -> report.add(Resource.THREADS, "node2", reading));

        assertThat(report.passed()).isFalse();
        assertThat(report.lines()).anyMatch(line -> line.contains("FAILED Threads"));
    }

    @Test
    void aPeakAboveTheMemoryLimitFailsTheRun() {
        report.addPeak("node2", 513);

        assertThat(report.passed()).isFalse();
    }

    @Test
    void aRunWithoutReadingsFails() {
        assertThat(new MixedReport(512).lines()).singleElement().asString().startsWith("FAILED");
    }
}
