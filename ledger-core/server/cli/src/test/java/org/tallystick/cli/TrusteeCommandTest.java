package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.Hash;

/** The other organisations consent, and have no service. */
@Timeout(300)
@Tag("slow")
class TrusteeCommandTest {
    @TempDir
    private static Path directory;

    private static PollingTown town;

    @BeforeAll
    static void createNetwork() {
        town = new PollingTown(directory);
    }

    @AfterAll
    static void close() {
        town.close();
    }

    @Test
    void itNamesWhoHasConsentedAndWhoHoldsUpTheKey() throws IOException {
        String poll = town.propose(PollingTown.TRUSTEES);
        town.type("poll trustee " + poll + " --approve " + town.termsOf(poll), Exit.OK);
        assertThat(town.type("poll trustee " + poll, Exit.OK))
                .contains("delft has consented by its governor, for this node.", "the consent of gouda, leiden");

        town.othersConsent(poll);

        assertThat(town.type("poll trustee " + poll, Exit.OK))
                .contains("gouda has consented by its governor, for the account ")
                .containsPattern("attempt 1 of 5 waits for (delft, )?gouda, leiden\\.");
    }

    @Test
    void itApprovesOnlyTheTermsThatWereReadAndOnlyAsATrustee() throws IOException {
        String poll = town.propose("\"ede\", \"gouda\", \"leiden\"");
        String approve = "poll trustee " + poll + " --approve ";

        assertThat(town.type("poll trustee Unknown", Exit.REJECTED)).contains("no such poll");
        assertThat(town.type("poll trustee --approve " + town.termsOf(poll), Exit.USAGE))
                .contains("give the id");
        assertThat(town.type(approve + Hash.ZERO, Exit.REJECTED)).contains("other terms");
        assertThat(town.type(approve + town.termsOf(poll), Exit.REJECTED)).contains("only the governor of one of");

        assertThat(town.type("poll trustee " + poll, Exit.OK))
                .contains("the consent of ede, gouda, leiden", approve + town.termsOf(poll));
    }
}
