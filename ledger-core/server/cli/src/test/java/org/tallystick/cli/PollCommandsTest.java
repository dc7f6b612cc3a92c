package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;

@Timeout(300)
@Tag("slow")
class PollCommandsTest {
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
    void theListContinuesTheLedgerOnceAndNoRecordComesBeforeTheOpening() throws IOException {
        String poll = town.propose(PollingTown.TRUSTEES);

        assertThat(town.type("poll upload codes", Exit.USAGE))
                .doesNotContain(Files.readAllLines(directory.resolve("codes")).get(0));
        assertThat(town.type("poll upload list", Exit.OK)).contains("all 25 credentials of " + poll);
        town.type("poll upload list", Exit.OK);
        town.type("poll export " + poll + " out", Exit.NOT_READY);
        town.type("poll export ../Unknown out", Exit.REJECTED);
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void theGovernorsWithdrawAPollAsTheGuideSays() throws IOException {
        String poll = town.propose("\"delft\", \"gouda\", \"lieden\"");

        town.type("propose call poll Withdraw poll=" + poll, Exit.OK);

        assertThat(town.type("poll trustee " + poll, Exit.OK)).contains("WITHDRAWN");
    }

    @Test
    void codesAreMadeOnlyTogetherWithTheirList() throws IOException {
        Files.writeString(directory.resolve("taken"), "a letter");

        town.type("poll codes 0 fresh other", Exit.USAGE);
        town.type("poll codes 2 fresh taken", Exit.USAGE);
        town.type("poll codes 2 taken other", Exit.USAGE);

        assertThat(directory.resolve("taken")).hasContent("a letter");
        assertThat(directory.resolve("fresh")).doesNotExist();
        assertThat(directory.resolve("other")).doesNotExist();
    }

    @Test
    void termsThatCannotBeUsedAreNotProposed() throws IOException {
        town.draft(PollingTown.TRUSTEES, "\"Yes\", \"Yes\"");
        assertThat(town.type("propose poll terms.json list", Exit.REJECTED)).contains("it would revert");

        town.draft(PollingTown.TRUSTEES, options(30, 150));
        assertThat(town.type("propose poll terms.json list", Exit.USAGE)).contains("shorten");
    }

    @Test
    void limitsAreNotLoweredBelowWhatAnUnfinishedPollNeeds() throws IOException {
        String poll = town.draft(PollingTown.TRUSTEES, options(30, 2));
        town.type("propose poll terms.json list", Exit.OK);

        town.type(lowering(64_000, 500_000), Exit.OK);
        assertThat(town.type(lowering(64_000, 100_000), Exit.REJECTED)).contains("too low", poll);
        assertThat(town.type(lowering(4_096, 500_000), Exit.REJECTED)).contains("too low", poll);
    }

    private static String options(int count, int length) {
        return IntStream.range(0, count)
                .mapToObj(number -> "\"" + "x".repeat(length) + number + "\"")
                .collect(Collectors.joining(","));
    }

    private static String lowering(int bytes, int units) {
        return "propose --dry-run call governance SetParameters parameters="
                + JsonText.compact(JsonText.object(
                        "protocol",
                        town.ledger.config().parameters().protocol(),
                        "maxBlockBytes",
                        1 << 20,
                        "maxBlockTransactions",
                        2_000,
                        "maxTransactionBytes",
                        bytes,
                        "maxTransactionLifetimeMs",
                        "3600000",
                        "maxResourceLimit",
                        "" + units,
                        "maxLanes",
                        1_024,
                        "viewTimeoutMs",
                        1_000,
                        "maxViewTimeoutMs",
                        10_000,
                        "heartbeatMs",
                        0,
                        "engineSettings",
                        "",
                        "idempotencyKeyLifetimeMs",
                        "604800000",
                        "timeZone",
                        "UTC0"));
    }
}
