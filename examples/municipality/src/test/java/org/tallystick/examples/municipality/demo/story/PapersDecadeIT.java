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
class PapersDecadeIT {
    /** Every event of the story, in twelve months with little work. */
    @Test
    @Timeout(600)
    void noVerdictIsWrongInAShortStory(@TempDir Path directory) throws IOException {
        ScenarioResults results = PapersDecade.run(directory, new PapersPlan(12, 60, 6, 60, 1), System.out::println);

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
