package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testkit.LongRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@LongRun
class PollScenarioIT {
    /** Runs every event of the scenario with few voters, ignoring the one result that depends on machine speed. */
    @Test
    @Timeout(600)
    void everyBallotIsCountedAndNoSecretIsFound(@TempDir Path directory) throws IOException {
        Path home = directory.resolve("town");
        Files.writeString(Files.createDirectories(home).resolve("planted.log"), "Lindelaan 100");
        Files.writeString(directory.resolve("poll.trust.json"), "of an earlier run");

        ScenarioResults results = PollScenario.run(
                home, PollPlan.ofPercent(PollPlan.MIN_PERCENT), directory.resolve("poll"), System.out::println);

        JsonNode json = JsonMapper.shared().readTree(results.toJson());
        assertThat(results.failures()).as(results::toJson).isSubsetOf("secrets_found", "result_s");
        assertThat(json.path("secrets_places").propertyNames()).containsExactly("planted.log");
        assertThat(json.path("counted").asInt()).isEqualTo(220);
        assertThat(json.path("answers_of_ledger").propertyNames())
                .contains("MALFORMED", "NotListed", "AlreadyUsed", "CHOICE_PROOF", "OVERALL_PROOF", "SIGNATURE");
        assertThat(directory.toFile().list())
                .contains("poll.bel", "poll.proof", "poll.budget.bel", "poll.budget.proof", "poll.trust.json");
    }
}
