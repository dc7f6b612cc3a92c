package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.StandaloneLedger;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.JoiningConsent;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.proof.Checkpoint;

/** Two commands of the newcomer and one of each governor, in other circumstances than the guide's. The nodes run in this JVM. */
class AddValidatorIT extends Terminal {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Map<String, RunningNode> opened = new LinkedHashMap<>();
    private String chainId;

    @AfterEach
    void closeNodes() {
        opened.values().forEach(node -> node.ledger().close());
    }

    private Ledger run(String name) throws IOException {
        NodeSettings settings = NodeSettings.load(directory.resolve(name), environment);
        Ledger ledger = StandaloneLedger.open(settings);
        opened.put(name, new RunningNode(ledger, settings));
        return ledger;
    }

    private void found(String options, String... names) throws Exception {
        for (String name : names) {
            ok(name, "init " + name + " --address " + freeAddress());
        }
        chainId = member("id", names[0], "create towns " + String.join("/card.json ", names) + "/card.json" + options);
        for (String name : names) {
            ok(name, "join genesis.json " + chainId);
            run(name);
        }
    }

    private void init(String home, String name, String options) {
        ok(home, "init " + name + " --address " + freeAddress() + " --join genesis.json " + chainId + options);
    }

    private String on(String name, String command) {
        RunningNode node = opened.get(name);
        await().atMost(PATIENCE).until(() -> node.ledger().health().isRunning());
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(command.split(" "));
        assertThat(code).as("%s: %s", command, output).isZero();
        return output.toString();
    }

    private String check(String name, TrustFile trust, Exit expected) {
        trust.save(directory.resolve("checked.json"));
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(opened.get(name)))
                .execute("trust", "--check", "checked.json");
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        return output.toString();
    }

    @Test
    void aNewcomerJoinsWithATrustFileThatAMemberConfirms() throws Exception {
        found("", "a");
        on("a", "kv put demo greeting hello");
        Path file = directory.resolve("a/trust.json");
        assertThat(on("a", "status")).contains("Trust file: " + file);
        String shown = on("a", "trust");
        TrustFile early = TrustFile.load(file);
        Checkpoint given = early.checkpoint();
        String id = given.id().toHex();

        assertThat(shown).contains(id);
        assertThat(ok("b", "init b --address " + freeAddress() + " --join a/trust.json " + chainId))
                .contains(id, "Peers:      127.0.0.1:");
        assertThat(TrustFile.load(directory.resolve("b/genesis.json")).hasCheckpoint())
                .isFalse();
        assertThat(check("a", early, Exit.OK)).contains("agrees", id);
        Ledger newcomer = run("b");
        assertThat(newcomer.trust().checkpoint()).isEqualTo(given);
        assertThat(check("b", early, Exit.NOT_READY)).contains("does not have block");

        on("a", "propose add b/card.json");
        awaitValidators(newcomer, 1, "a", "b");
        on("a", "kv put demo greeting again");
        assertThat(TrustFile.load(file).checkpoint().config()).isEqualTo(newcomer.config());
        Checkpoint forged = new Checkpoint(given.chainId(), given.height(), given.block(), newcomer.config());
        assertThat(check("b", new TrustFile(early.genesis(), forged), Exit.OTHER_LEDGER))
                .contains("contradicts");
    }

    private void awaitValidators(Ledger ledger, long epoch, String... names) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(ledger.config().epoch()).as(ledger.health().describe()).isEqualTo(epoch);
            assertThat(ledger.config().validators().validators())
                    .extracting(Validator::name)
                    .containsExactlyInAnyOrder(names);
        });
    }

    @Test
    void governorsActAtTheSameTimeAndTheNewcomerStartsLast() throws Exception {
        found(" --threshold 3", "a", "b", "c");
        init("d", "d", "");
        await().atMost(PATIENCE)
                .until(() -> opened.values().stream()
                        .allMatch(node -> node.ledger().health().isRunning()));
        ExecutorService governors = Executors.newFixedThreadPool(3);
        try {
            Stream.of("a", "b", "c")
                    .map(name -> CompletableFuture.runAsync(
                            () -> on(
                                    name,
                                    "propose " + (name.equals("a") ? "admit d/card.json + " : "") + "add d/card.json"),
                            governors))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            governors.shutdown();
        }

        awaitValidators(run("d"), 1, "a", "b", "c", "d");

        on("d", "kv put s k v");
        assertThat(on("d", "propose add d/card.json")).contains("already made this change");
    }

    @Test
    void aNewcomerGetsReleasedCodeFromAPrunedLedgerAndItsConsentThenEnds() throws Exception {
        environment.put("TALLYSTICK_KEEP_BLOCKS", "256");
        found("", "a");
        init("b", "b", " --accept-code");
        Ledger founder = opened.get("a").ledger();
        release(1);
        release(2);
        AccountClient account = opened.get("a").settings().client(founder);
        await().atMost(PATIENCE.multipliedBy(2))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    account.callForOutcome(new GovernanceContract.Withdraw()).join();
                    return founder.chain().block(2).join().isEmpty();
                });
        Ledger newcomer = run("b");

        on("a", "propose add b/card.json");

        awaitValidators(newcomer, 1, "a", "b");
        assertThat(on("b", "call counter Add times=1")).endsWith("2\n");
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(directory.resolve("b/accept-code")).doesNotExist());
        propose(3);
        await().atMost(PATIENCE)
                .until(() -> !JoiningConsent.withheldIn(newcomer.health()).isEmpty());
    }

    private void release(int version) throws Exception {
        propose(version);
        await().atMost(PATIENCE).until(() -> opened.get("a").versions().versionOf("counter") == version);
    }

    private void propose(int version) throws Exception {
        Jars.build(directory.resolve("counter.jar"), Jars.counter(version));
        RunningNode node = opened.get("a");
        await().atMost(PATIENCE).until(() -> node.ledger().health().isRunning());
        node.ledger()
                .governance()
                .release(
                        node.settings().client(node.ledger()),
                        new JarOptions().packageAll(List.of(directory.resolve("counter.jar"))))
                .join();
    }

    @Test
    void aMemberReplacesItsValidatorByANodeWithNewKeys() throws Exception {
        found("", "a");
        init("spare", "a", "");
        Ledger replacement = run("spare");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(replacement.health().describe())
                        .contains("not admitted", "tallystick propose add CARD"));

        on("a", "propose admit spare/card.json + replace a spare/card.json");

        awaitValidators(replacement, 1, "a");
        on("spare", "kv put s k v");
    }

    @Test
    void theKeysThatAMemberHasReplacedLoseTheirAdmission() throws Exception {
        found("", "a", "b", "c", "d");
        Ledger ledger = opened.get("a").ledger();
        MemberCard stolen = MemberCard.read(directory.resolve("d/card.json"));
        init("spare", "d", "");
        run("spare");

        for (String governor : List.of("a", "b", "c")) {
            on(
                    governor,
                    "propose admit spare/card.json + replace d spare/card.json + replace-governor d spare/card.json");
        }

        awaitValidators(ledger, 1, "a", "b", "c", "d");
        assertThat(ledger.query(new MembersContract.AllMembers()).join().nodes())
                .hasSize(4)
                .doesNotContain(stolen.validator().node());
        assertThat(ledger.query(new MembersContract.OrganisationOf(
                                stolen.governor().account()))
                        .join())
                .isEmpty();
        on("spare", "kv put s k v");
    }
}
