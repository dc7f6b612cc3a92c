package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.ballot.Trustee;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.poll.PollRecords.HeadOf;
import org.tallystick.contracts.poll.TrusteeRecords.Consent;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The steps of the trustee's guide. The services of the two other organisations share the node. */
@Timeout(300)
class TrusteeCommandIT {
    private static final Map<String, PrivateKey> OTHERS = Map.of("gouda", key(1), "leiden", key(2));

    @TempDir
    private Path directory;

    private RunningNode node;

    @Test
    void aGovernorReadsAndApprovesAndTheServiceDoesTheRest() throws Exception {
        try (NodeSettings settings = found();
                Ledger ledger = open(settings)) {
            node = new RunningNode(ledger, settings);
            ledger.ready().join();
            assertThat(type("trustee", Exit.OK)).contains("There is no unfinished poll.");
            String poll = propose();
            Hash terms = ledger.query(new HeadOf(poll)).join().orElseThrow().terms();
            Path seed = settings.file("seeds").resolve(poll + ".seed");

            assertThat(type("trustee", Exit.OK)).contains(poll, "waits for the consent of delft, gouda, leiden");
            assertThat(type("trustee " + poll, Exit.OK))
                    .contains("A bridge?", "Voting codes: 25", "--approve " + terms);
            assertThat(type("trustee Unknown", Exit.REJECTED)).containsIgnoringCase("poll");
            assertThat(type("trustee --approve " + terms, Exit.USAGE)).contains("give the id");
            assertThat(type("trustee " + poll + " --approve " + Hash.ZERO, Exit.REJECTED))
                    .contains("other terms");
            assertThat(seed).doesNotExist();

            type("trustee " + poll + " --approve " + terms, Exit.OK);
            OTHERS.forEach((name, key) -> ledger.account(key)
                    .call(new Consent(poll, terms, name, AccountCodec.idOf(key.publicKey())))
                    .join()
                    .resultOrThrow());
            until(() -> assertThat(type("trustee", Exit.OK)).contains("OPEN, with 0 ballots"));

            type("backup copy", Exit.OK);
            assertThat(Files.readString(directory.resolve("copy"), StandardCharsets.ISO_8859_1))
                    .doesNotContain(".seed", Files.readString(seed));
            Files.delete(seed);
            until(() -> assertThat(type("trustee", Exit.ATTENTION)).contains("has lost its seed"));
            assertThat(ledger.health().describe()).contains("has lost its seed");
            assertThat(ledger.operations().metrics().series())
                    .anyMatch(series -> series.family().equals("tallystick_trustee_seeds_lost") && series.value() == 1);
        }
    }

    private static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, PrivateKey.SEED_SIZE));
    }

    private NodeSettings found() throws Exception {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.resolve("delft").toString(),
                        Setting.LISTEN, "127.0.0.1:0",
                        Setting.TRUSTEE, "true"));
        Validator validator = settings.createKeys().validator("delft");
        List<Governor> governors =
                new ArrayList<>(List.of(governor("delft", settings.account().publicKey())));
        OTHERS.forEach((name, key) -> governors.add(governor(name, key.publicKey())));
        governors.sort(Comparator.comparing(Governor::account));
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                settings.foundingWithApplication("towns", List.of())
                        .validator(validator)
                        .governance(new Governance(governors, 1, 3))
                        .build());
        return settings;
    }

    private static Governor governor(String name, PublicKey key) {
        return new Governor(name, AccountCodec.idOf(key), key);
    }

    private Ledger open(NodeSettings settings) {
        LedgerBuilder builder = settings.addServices(settings.builder(List.of()), Optional.empty());
        OTHERS.forEach((name, key) -> builder.service(
                new Trustee(ledger -> ledger.account(key), directory.resolve(name), Duration.ofMillis(100))));
        return builder.open();
    }

    private String propose() throws Exception {
        Instant now = Instant.ofEpochSecond(node.ledger().now().getEpochSecond());
        Files.writeString(directory.resolve("terms.json"), """
                {"organiser": "delft", "name": "Bridge", "questions": [{"text": "A bridge?", "options": ["Yes", "No"]}],
                 "opens": "%s", "closes": "%s", "trustees": ["delft", "gouda", "leiden"], "threshold": 2}
                """.formatted(now, now.plus(Duration.ofDays(7))));
        type("poll-codes 25 codes list", Exit.OK);
        type("propose poll terms.json list", Exit.OK);
        type("poll-list list", Exit.OK);
        return Files.readAllLines(directory.resolve("list")).get(0);
    }

    private String type(String commandLine, Exit expected) {
        StringWriter output = new StringWriter();
        Optional<RunningNode> at = Optional.of(node).filter(running -> !commandLine.startsWith("poll-codes"));
        int code =
                new Tallystick(CallerFiles.in(directory), Map.of(), output, output, at).execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(expected.ordinal());
        return output.toString();
    }

    private static void until(Runnable assertion) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion::run);
    }
}
