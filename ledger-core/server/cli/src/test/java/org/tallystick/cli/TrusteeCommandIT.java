package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.Trustee;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.Hash;

/** The steps of the trustee's guide. The services of the two other organisations share the node. */
@Timeout(300)
class TrusteeCommandIT {
    @TempDir
    private Path directory;

    @Test
    void aGovernorReadsAndApprovesAndTheServiceDoesTheRest() throws Exception {
        try (PollingTown town = new PollingTown(directory, this::addOtherTrustees)) {
            assertThat(town.type("poll trustee", Exit.OK)).contains("There is no unfinished poll.");
            String poll = town.propose(PollingTown.TRUSTEES);
            town.type("poll upload list", Exit.OK);
            Hash terms = town.termsOf(poll);
            Path seed = town.settings.file("seeds").resolve(poll + ".seed");

            assertThat(town.type("poll trustee", Exit.OK))
                    .contains(poll, "waits for the consent of delft, gouda, leiden");
            assertThat(town.type("poll trustee " + poll, Exit.OK))
                    .contains("A bridge?", "Voting codes: 25", "--approve " + terms);
            assertThat(seed).doesNotExist();

            town.type("poll trustee " + poll + " --approve " + terms, Exit.OK);
            town.othersConsent(poll);
            until(() -> assertThat(town.type("poll trustee", Exit.OK)).contains("OPEN, with 0 ballots"));

            town.type("store backup copy", Exit.OK);
            assertThat(Files.readString(directory.resolve("copy"), StandardCharsets.ISO_8859_1))
                    .doesNotContain(".seed", Files.readString(seed));
            Files.delete(seed);
            until(() -> assertThat(town.type("poll trustee", Exit.ATTENTION)).contains("has lost its seed"));
            assertThat(town.ledger.health().describe()).contains("has lost its seed");
            assertThat(town.ledger.operations().metrics().series())
                    .anyMatch(series -> series.family().equals("tallystick_trustee_seeds_lost") && series.value() == 1);
        }
    }

    private void addOtherTrustees(LedgerBuilder builder) {
        PollingTown.OTHERS.forEach((name, key) -> builder.service(
                new Trustee(ledger -> ledger.account(key), directory.resolve(name), Duration.ofMillis(100))));
    }

    private static void until(Runnable assertion) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion::run);
    }
}
