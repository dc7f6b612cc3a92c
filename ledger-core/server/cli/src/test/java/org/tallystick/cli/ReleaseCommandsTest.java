package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The commands around a release, through the socket of a node in this process. Two of three governors decide. */
@Tag("slow")
class ReleaseCommandsTest extends Terminal {
    private static final String FEE = """
        import org.tallystick.contract.*;
        public class Fee extends RecordContract {
            public record Settings(int percent) {}
            public record Percent() implements Query<Integer> {}
            public record Waive() implements Call<Void> {}
            public record Peek() implements Call<Void> {}
            public record Spin() implements Call<Void> {}
            public record Secret() implements Query<Integer> {}
            public record Owed(int percent) implements Reason {}
            public Fee(Settings settings) {
                super("fee", 1, settings);
                query(Percent.class, (ask, state) -> settings.percent());
                query(Secret.class, (ask, state) -> { throw new ContractRevert("denied", "not for you"); });
                voidCall(Peek.class, (peek, context) -> { throw new ContractRevert("denied", "not for you"); });
                voidCall(Spin.class, (spin, context) -> { while (true) {} });
                voidCall(Waive.class, (waive, context) -> require(false, new Owed(settings.percent())));
            }
        }
        """;

    private void build(String jar, String... sources) throws IOException {
        Jars.build(directory.resolve(jar), sources);
    }

    private String hashOf(String jarAndOptions) {
        return ok("a", "contract check " + jarAndOptions).replaceFirst("(?s).* code ", "");
    }

    private void fails(String command, Exit exit, String... texts) {
        Typed typed = type("a", command);
        assertThat(typed.err()).contains(texts).doesNotContain("Exception");
        assertThat(typed.exit()).as(typed.err()).isEqualTo(exit);
    }

    @Test
    void aJarIsCheckedWithoutANode() throws Exception {
        build("app.jar", Jars.counter(1), FEE);
        String clock = Jars.counter(1).replace("return 1 * times", "return System.nanoTime()");
        build("bad.jar", clock);
        Files.writeString(directory.resolve("text.jar"), "no jar");

        assertThat(ok("a", "contract check app.jar --set Fee.percent=1")).contains("counter 1, code ", "fee 1, code ");
        assertThat(hashOf("app.jar --set Fee.percent=1")).isNotEqualTo(hashOf("app.jar --set Fee.percent=999"));
        assertThat(ok("a", "contract check app.jar --only Counter")).doesNotContain("fee");
        fails("contract check app.jar", Exit.CONTRACTS, "[percent]", "--set Fee.FIELD=VALUE");
        fails("contract check app.jar --set Fee.percent=many", Exit.CONTRACTS, "percent");
        fails("contract check app.jar --set Fee.percent=1 --set Fee.percent=2", Exit.USAGE, "each setting once");
        fails("contract check app.jar --set Fe.percent=1", Exit.USAGE, "names Fe,", "[Counter, Fee]");
        fails("contract check app.jar app.jar --only Counter", Exit.CONTRACTS, "both the contract counter");
        fails("contract check bad.jar", Exit.CONTRACTS, "Counter.java:15", "nanoTime");
        fails("contract check text.jar", Exit.CONTRACTS, "text.jar cannot be used");
        fails("contract check absent.jar", Exit.USAGE, "does not exist");
    }

    @Test
    void codeIsProposedComparedAndAccepted() throws Exception {
        NodeSettings settings = createNetwork();
        try (Ledger ledger = settings.builder(List.of()).open();
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            new Thread(new FutureTask<>(() -> {
                        ControlSocket.serve(control, new RunningNode(ledger, settings), TallystickCli::executeAt);
                        return null;
                    }))
                    .start();
            ledger.ready().join();
            build("one.jar", Jars.counter(1), FEE);
            build("two.jar", Jars.counter(2), FEE);

            aDryRunSendsNothing(ledger);
            aVoterApprovesOnlyItsOwnBuild();
            whatIsUnchangedOrNotNewerIsNotUploaded(ledger);
            defaultsDoNotReplaceTheSettingsInEffect();
            anOperatorThatHasNotApprovedIsToldWhatToType();
            aLateVoteIsConsent(ledger);
            aFailedCallShowsItsCauseAndTransaction();
            aPendingReleaseGetsAShorterGracePeriod(ledger);
            theGovernorsPauseAndResumeAContract(ledger);
        }
    }

    private NodeSettings createNetwork() throws IOException {
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.resolve("a").toString(), Setting.LISTEN, "127.0.0.1:0"));
        Validator validator = settings.createKeys().validator("node"); // no governor has this name
        List<Governor> governors = Stream.of(
                        governor("a", settings.account()),
                        governor("b", key("b", settings)),
                        governor("c", key("c", settings)))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("towns", List.of())
                        .validator(validator)
                        .governance(new Governance(governors, 2, 2))
                        .build());
        return settings;
    }

    private PrivateKey key(String name, NodeSettings settings) {
        Path file = directory.resolve(name + ".p12");
        return KeyFile.openOrCreate(file, NodeSettings.ACCOUNT_KEY, settings.secret(Setting.PASSPHRASE_FILE));
    }

    private static Governor governor(String name, Signer key) {
        return new Governor(name, AccountCodec.idOf(key.publicKey()), key.publicKey());
    }

    private void aDryRunSendsNothing(Ledger ledger) {
        long height = ledger.head().height();
        assertThat(ok("a", "propose release one.jar --only Counter --dry-run + delay 1h"))
                .contains("Would release counter 1, code " + hashOf("one.jar --only Counter"), "Add", "delay");
        fails("propose release one.jar --only Counter + call access Revoke", Exit.USAGE, "are missing");
        assertThat(type("a", "propose release one.jar --only Counter + thresholds 9 9")
                        .exit())
                .isEqualTo(Exit.REJECTED);
        assertThat(ok("a", "propose polls --dry-run")).contains("Would release poll 1, code ");
        fails("propose epoch --grace 1h", Exit.USAGE, "--grace goes with");
        fails("propose polls --grace 25h", Exit.USAGE, "at most 24h");
        fails("propose epoch --height 7", Exit.USAGE, "goes with release JAR");
        assertThat(ledger.head().height()).isEqualTo(height);
    }

    private void aVoterApprovesOnlyItsOwnBuild() throws Exception {
        String id = member("id", "a", "propose release one.jar --set Fee.percent=3 --key b.p12");
        assertThat(ok("a", "vote --jar one.jar"))
                .contains(
                        hashOf("one.jar --only Counter"),
                        "Add",
                        "Settings[percent=3]",
                        "Your jar has the same code.",
                        "gracePeriod=(default: 1 day)",
                        "vote " + id);
        fails(
                "vote " + id + " --jar one.jar --set Fee.percent=4",
                Exit.CONTRACTS,
                "fee: the settings differ",
                "proposed settings: Settings[percent=3]",
                "your settings: Settings[percent=4]");
        fails("vote " + id + " --jar two.jar --only Counter", Exit.CONTRACTS, "Step differs", "fee: your jar has no");
        assertThat(ok("a", "vote " + id + " --jar one.jar"))
                .contains("executed", "Settings[percent=3]", "approval was not seen: node.")
                .contains("tallystick contract accept " + hashOf("one.jar --only Counter"));

        until("a", "query fee Percent", "3");
        until("a", "status", "Active:     counter 1");
        fails("call fee Waive", Exit.REJECTED, "tallystick: Owed {\"percent\":3}");
        assertThat(member("value", "a", "call counter Add times=10")).isEqualTo("10");
        assertThat(ok("a", "propose call counter Add times=5 --dry-run")).contains("10 -> 15");
    }

    private void whatIsUnchangedOrNotNewerIsNotUploaded(Ledger ledger) {
        long height = ledger.head().height();
        assertThat(ok("a", "propose release one.jar"))
                .contains("Unchanged, and left out: counter 1", "Nothing was proposed.");
        fails("propose release two.jar --set Fee.percent=4", Exit.CONTRACTS, "nothing was uploaded", "fee: ");
        assertThat(ledger.head().height()).isEqualTo(height);
    }

    private void defaultsDoNotReplaceTheSettingsInEffect() throws IOException {
        String next = FEE.replace("\"fee\", 1", "\"fee\", 2")
                .replace("public Fee(", "public Fee() { this(new Settings(1)); } public Fee(");
        build("next.jar", next);
        build("renamed.jar", next.replace("Fee", "Charge"));
        build(
                "wider.jar",
                next.replace("Settings(int percent", "Settings(int percent, int cap")
                        .replace("(1)", "(1, 9)"));

        assertThat(ok("a", "propose release next.jar --dry-run")).contains("Settings[percent=3]");
        assertThat(ok("a", "propose release renamed.jar --dry-run")).contains("Settings[percent=3]");
        assertThat(ok("a", "propose release next.jar --dry-run --set Fee.percent=5"))
                .contains("Settings[percent=5]");
        fails("propose release wider.jar", Exit.CONTRACTS, "cap is missing", "{\"percent\":3}", "--set");
        assertThat(ok("a", "propose release wider.jar --dry-run --set Fee.cap=7"))
                .contains("Settings[percent=3, cap=7]");
    }

    private void anOperatorThatHasNotApprovedIsToldWhatToType() throws Exception {
        String hash = hashOf("two.jar --only Counter");
        String proposed = ok("a", "propose release two.jar --set Fee.percent=3 --height 3 --key b.p12 --json");
        assertThat(proposed).contains("\"releases\":[{\"name\":\"counter\",\"version\":2,\"code\":\"" + hash);
        assertThat(proposed).contains("\"unchanged\":[{\"name\":\"fee\"");
        String id = JsonText.parse(proposed).members().get("id").text();
        ok("a", "vote --key c.p12 " + id);

        until("a", "status", "tallystick contract accept " + hash);
        fails("vote --oppose " + id, Exit.REJECTED, "no open proposal");
        Typed status = type("a", "status");
        assertThat(status.out())
                .contains(
                        "Coming:     counter 2 from block 3",
                        "announced by no validator; it needs 1",
                        "waiting for node until ");
        assertThat(status.exit()).isEqualTo(Exit.ATTENTION);
        assertThat(type("a", "status --json").out()).contains("\"needsConsent\":[\"" + hash);

        ok("a", "contract export " + hash + " review.jar");
        assertThat(hashOf("review.jar")).isEqualTo(hash);
        assertThat(ok("a", "contract export fee fee.jar")).contains("these settings: Settings[percent=3]");
        fails("contract export counter review.jar", Exit.USAGE, "exists already");
        fails("contract export token token.jar", Exit.USAGE, "[counter, fee]");
        fails(
                "contract accept " + "0".repeat(64),
                Exit.USAGE,
                "nothing was accepted"); // it could be the id of a recovery
        assertThat(ok("a", "recover accept " + hash)).contains("as soon as a peer offers");
        assertThat(type("a", "status --json").out()).contains("\"needsConsent\":[\"" + hash);
        assertThat(ok("a", "contract accept " + hash)).contains("may run counter 2");
        until("a", "status", "Active:     counter 2");
        assertThat(member("value", "a", "call counter Add times=10")).isEqualTo("30");
    }

    private void aLateVoteIsConsent(Ledger ledger) throws Exception {
        String id = member("id", "a", "propose release next.jar --grace 90m --key b.p12");
        ok("a", "vote --key c.p12 " + id);
        assertThat(ledger.query(new RegistryContract.AllVersions())
                        .join()
                        .coming()
                        .get(0)
                        .gracePeriod())
                .contains(Duration.ofMinutes(90));

        until("a", "vote", "fee 2 has passed, but lacks this node's consent. To give it:\ntallystick vote " + id);
        fails("vote " + id + " --jar one.jar", Exit.CONTRACTS, "does not have the same code");
        assertThat(ok("a", "vote " + id + " --jar next.jar")).contains("consent to fee 2");
        until("a", "status", "Active:     fee 2");
    }

    private void aFailedCallShowsItsCauseAndTransaction() {
        fails("call fee Peek", Exit.REJECTED, "denied: not for you", "as transaction ");
        fails("query fee Secret", Exit.REJECTED, "denied", "not for you");
        fails("call fee Spin", Exit.REJECTED, "OUT_OF_RESOURCES", "used up its resource limit", "as transaction ");
    }

    private void decide(String proposal) throws Exception {
        assertThat(ok("a", "vote --key c.p12 " + member("id", "a", proposal + " --key b.p12")))
                .contains("It has been executed.");
    }

    private void aPendingReleaseGetsAShorterGracePeriod(Ledger ledger) throws Exception {
        build("three.jar", Jars.counter(3));
        decide("propose release three.jar");
        assertThat(ok("a", "propose release three.jar --grace 24h")).contains("Nothing was proposed.");

        String urgent = "propose release three.jar --grace 0s";
        String remedy = "propose call registry CancelRelease name=counter";
        fails(urgent, Exit.REJECTED, "tallystick " + remedy);
        decide(remedy);
        decide(urgent);
        assertThat(ledger.query(new RegistryContract.ProgressOf("counter"))
                        .join()
                        .graceEndsAt())
                .isEmpty();
        ok("a", "contract accept " + hashOf("three.jar"));
        until("a", "status", "Active:     counter 3");
    }

    private void theGovernorsPauseAndResumeAContract(Ledger ledger) throws Exception {
        decide(
                "propose call access Stop veto.contract=counter veto.organisation= halt.call= halt.reason=bug halt.until="
                        + ledger.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS));
        fails("call counter Add times=1", Exit.REJECTED, "Stopped");
        decide("propose call access Resume veto.contract=counter veto.organisation=");
        ok("a", "call counter Add times=1");
    }
}
