package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testkit.LongRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@LongRun
class AgreementYearIT {
    /** Every event and bad input of the scenario, in three months and in one process. */
    @Test
    @Timeout(600)
    void aSmallRegionBillsAWinterToTheCent(@TempDir Path directory) throws IOException {
        ScenarioResults results = AgreementYear.run(directory, RegionPlan.SMALL, System.out::println);

        assertThat(results.failures()).as(results::toJson).isEmpty();
        JsonNode written = JsonMapper.shared().readTree(results.toJson());
        assertThat(written.path("bad_inputs").size()).isEqualTo(18);
        assertThat(written.path("outages_s").size()).isEqualTo(2);
    }
}
