package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.testkit.LongRun;

@LongRun
class SchoolYearIT {
    /** The scenario with few payments, and in one process, where nodes are closed rather than killed. */
    @Test
    @Timeout(600)
    void aSmallTownLivesAYearAndNobodyStealsUnseen(@TempDir Path directory) throws IOException {
        SchoolYearResults results;
        try (DemoTown town = new DemoTown(directory, false)) {
            results = SchoolYear.run(town, 28, 300, System.out::println);
        }

        // A restart of a second or two says more about the machine's other work than about the town.
        assertThat(results.failures()).as(results::toJson).isSubsetOf("restart_s");
        assertThat(results.payments()).isEqualTo(300);
        assertThat(results.frauds())
                .extracting(FraudAttempt::name)
                .doesNotHaveDuplicates()
                .hasSizeGreaterThanOrEqualTo(50);
        assertThat(results.times().outages()).hasSize(3);
    }
}
