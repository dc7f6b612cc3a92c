package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.testkit.LongRun;

@LongRun
class SchoolYearIT {
    /** The story with few payments, and in one process, where nodes are closed rather than killed. */
    @Test
    @Timeout(600)
    void aSmallTownLivesAYearAndNobodyStealsUnseen(@TempDir Path directory) throws IOException {
        YearFigures figures;
        try (MadeUpTown town = new MadeUpTown(directory, false)) {
            figures = SchoolYear.live(town, 28, 300, System.out::println);
        }

        // A restart of a second or two says more about the machine's other work than about the town.
        assertThat(figures.faults()).as(figures::toJson).isSubsetOf("restart_s");
        assertThat(figures.payments()).isEqualTo(300);
        assertThat(figures.frauds())
                .extracting(FraudAttempt::name)
                .doesNotHaveDuplicates()
                .hasSizeGreaterThanOrEqualTo(50);
        assertThat(figures.times().outages()).hasSize(3);
    }
}
