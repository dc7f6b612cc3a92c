package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testkit.LongRun;
import tools.jackson.databind.json.JsonMapper;

@LongRun
class CertificateDecadeIT {
    /** Every event of the scenario, in twelve months with little work. */
    @Test
    @Timeout(600)
    void noVerdictIsWrongInAShortScenario(@TempDir Path directory) throws IOException {
        ScenarioResults results =
                CertificateDecade.run(directory, new CertificatePlan(12, 60, 6, 60, 1), System.out::println);

        assertThat(results.failures()).as(results::toJson).isEmpty();
        assertThat(JsonMapper.shared().readTree(results.toJson()).path("cases").propertyNames())
                .contains(
                        "paper valid",
                        "paper revoked",
                        "paper expired",
                        "wallet key stolen",
                        "forged with the stolen key",
                        "answer replayed",
                        "version follows the earlier",
                        "existed no later than");
    }
}
