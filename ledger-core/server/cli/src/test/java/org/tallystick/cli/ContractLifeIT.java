package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.cli.SteadyLoad.Response;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The life of the guides' contract on four programs, none of which is ever restarted. Three of the four governors decide.
 * The operators of a, b and c consent by their votes; d runs whatever the governors decide.
 *
 * <p>It holds the programs to limits in seconds, so {@code .ci/acceptance} runs it while no other test does.
 */
@Tag("alone")
class ContractLifeIT extends Terminal {
    private static final List<String> FOUNDERS = List.of("a", "b", "c", "d");
    private static final ContractId GUESTBOOK = new ContractId("guestbook");
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_EDIT_TO_ACTIVE = Duration.ofSeconds(30);
    private static final int CALLS_BEFORE_AND_AFTER = 40;

    private final Map<String, URI> gateways = new HashMap<>();
    private final List<Process> programs = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private GuideProject project;
    private String join;

    @Test
    void aContractIsWrittenReleasedEditedAndReleasedAgain() throws Exception {
        createALedger();
        project = new GuideProject(directory.resolve("guestbook"));
        assertThat(project.build(directory.resolve("app.jar"))).as("tests").isGreaterThan(1);
        FOUNDERS.forEach(node -> until(node, "status", "The node is finalizing transactions"));
        decide("release app.jar", "b", "c");
        awaitInEffect(1, FOUNDERS);
        assertThat(member("value", "a", "call guestbook Write text=Hello")).isEqualTo("1");

        editAndReleaseUnderLoad();
        aFifthNodeStartsFromNothing();
        anOperatorWithholdsConsentAndGivesItLater();
        assertThat(programs).as("the programs of the beginning").allMatch(Process::isAlive);
    }

    private void createALedger() throws Exception {
        join = createNetwork(false, FOUNDERS.toArray(String[]::new));
        for (String node : List.of("a", "b")) {
            String address = freeAddress();
            gateways.put(node, URI.create("http://" + address));
            configure(node, "gateway.listen=" + address, "gateway.public=client", "gateway.work-millis=1000");
        }
        configure("d", "accept-decided-code=true");
        for (String node : FOUNDERS) {
            programs.add(start(node));
        }
    }

    private void configure(String node, String... lines) throws IOException {
        Files.write(directory.resolve(node).resolve(SettingsFile.NAME), List.of(lines), StandardOpenOption.APPEND);
    }

    private String decide(String change, String... voters) throws Exception {
        String id = member("id", "a", "propose " + change);
        for (String voter : voters) {
            until(voter, "vote", id);
            ok(voter, "vote " + id);
        }
        return id;
    }

    private void awaitInEffect(int version, List<String> nodes) {
        nodes.forEach(node -> until(node, "status", "Active:     guestbook " + version + " "));
    }

    private void editAndReleaseUnderLoad() throws Exception {
        Signer key = new NodeSettings(
                        "", Map.of(Setting.DIRECTORY, directory.resolve("a").toString()))
                .account();
        AccountId account = AccountCodec.idOf(key.publicKey());
        try (SteadyLoad load = new SteadyLoad(Hash.fromHex(member("id", "a", "status")), key)) {
            Bytes issue = new TokenContract().codec().encode(new TokenContract.Issue("EUR", account, Amount.of(1)));
            Bytes write = writeOfVersion1();
            for (URI gateway : gateways.values()) {
                load.addClient(gateway, TokenContract.ID, issue);
                load.addClient(gateway, GUESTBOOK, write);
            }
            int before = awaitMoreResponses(load);

            long edited = System.nanoTime();
            editAndRelease();
            Duration toInEffect = Duration.ofNanos(System.nanoTime() - edited);
            awaitMoreResponses(load);
            load.stop();

            List<Response> responses = load.responses();
            Duration pause = longestPause(responses.subList(before - 1, responses.size()));
            System.out.printf(
                    Locale.ROOT,
                    "From the edit to activation on four nodes: %d commands, %d ms. %d calls, longest pause %d ms.%n",
                    commands.size(),
                    toInEffect.toMillis(),
                    responses.size(),
                    pause.toMillis());
            assertThat(commands).hasSizeLessThanOrEqualTo(4);
            assertThat(toInEffect).isLessThanOrEqualTo(MAX_EDIT_TO_ACTIVE);
            assertThat(pause).isLessThanOrEqualTo(MAX_PAUSE);
            theRuleChangedAtOneHeightAndNoCallWasLost(responses, account);
        }
    }

    /** The clients keep the encoding of the first version. */
    private Bytes writeOfVersion1() throws Exception {
        Bytes json =
                LedgerGovernance.codeIn(directory.resolve("app.jar")).get(0).schema();
        ContractSchema schema = ContractSchema.parse(json.toUtf8());
        return new SchemaDecoder(schema)
                .encode(new RecordValue(schema.calls().get(0).type(), List.of("Again")));
    }

    private static int awaitMoreResponses(SteadyLoad load) throws Exception {
        int wanted = load.responses().size() + CALLS_BEFORE_AND_AFTER;
        await().atMost(Duration.ofSeconds(90)).until(() -> load.responses().size() >= wanted);
        return wanted;
    }

    private void editAndRelease() throws Exception {
        project.editAsTheGuideSays();
        project.build(directory.resolve("app.jar"));
        commands.add("build");
        String proposed = startCommand("a", "propose release app.jar").output();
        System.out.println(proposed);
        assertThat(proposed).contains("Corrected");
        String id = firstGroup("tallystick vote (\\w+)", proposed);
        List<Command> votes = new ArrayList<>();
        for (String voter : List.of("b", "c")) { // organisations do not wait for each other
            until(voter, "vote", id); // a person would be slower than the network
            votes.add(startCommand(voter, "vote " + id + " --jar app.jar"));
        }
        for (Command vote : votes) {
            vote.output();
        }
        awaitInEffect(2, FOUNDERS);
    }

    /** A command in a process of its own, as at a terminal. */
    private record Command(String words, Process process) {
        /** Waits for its end, which must be a success. */
        String output() throws IOException, InterruptedException {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as("%s: %s", words, output).isZero();
            return output;
        }
    }

    private Command startCommand(String node, String words) throws IOException {
        commands.add(words);
        String[] all = ("-d " + node + " " + words).split(" ");
        ProcessBuilder command = java(System.getProperty("java.class.path"), TallystickCli.class, all);
        return new Command(words, command.redirectErrorStream(true).start());
    }

    private static String firstGroup(String pattern, String text) {
        Matcher match = Pattern.compile(pattern).matcher(text);
        assertThat(match.find()).as("%s in %s", pattern, text).isTrue();
        return match.group(1);
    }

    private static Duration longestPause(List<Response> responses) {
        return Duration.ofNanos(IntStream.range(1, responses.size())
                .mapToLong(i -> responses.get(i).nanos() - responses.get(i - 1).nanos())
                .max()
                .orElseThrow());
    }

    /** Version 1 reverts a second entry of an account, and version 2 takes it as a correction. */
    private void theRuleChangedAtOneHeightAndNoCallWasLost(List<Response> responses, AccountId account) {
        long since = Long.parseLong(
                firstGroup("guestbook 2 since block (\\d+)", type("d", "status").out()));
        assertThat(responses)
                .filteredOn(response -> response.contract().equals(GUESTBOOK))
                .anyMatch(response -> response.height() < since)
                .anyMatch(response -> response.height() >= since)
                .allMatch(response -> response.succeeded() == (response.height() >= since));
        long issued = responses.stream()
                .filter(response -> response.contract().equals(TokenContract.ID))
                .count();
        String query = "query token BalanceOf asset=" + TokenContract.assetId(account, "EUR") + " account=" + account;
        FOUNDERS.forEach(node -> until(node, query + " --json", "\"value\":\"" + issued + "\""));
    }

    private void aFifthNodeStartsFromNothing() throws Exception {
        ok("e", "init e --listen " + freeAddress());
        ok("e", join);
        configure("e", "accept-decided-code=true");
        decide("admit e/card.json", "b", "c");
        programs.add(start("e"));
        awaitInEffect(2, List.of("e"));
        until("e", "query guestbook Read after=0", "Again");
    }

    private void anOperatorWithholdsConsentAndGivesItLater() throws Exception {
        project.replace("Guestbook", "super(\"guestbook\", 2)", "super(\"guestbook\", 3)");
        project.build(directory.resolve("app.jar"));
        String id = decide("release app.jar --grace 2s", "b", "d");
        awaitInEffect(3, List.of("a", "b", "d", "e"));
        ok("a", "call guestbook Write text=Meanwhile");

        until("c", "status", "Without it this node stops executing blocks");
        await().until(() -> type("c", "status").exit() == Exit.NOT_READY);
        String told = type("c", "status").out();
        System.out.println(told);
        assertThat(ok("c", "query guestbook Read after=0")).contains("Again");
        assertThat(type("c", "call guestbook Write text=No").exit()).isEqualTo(Exit.NOT_READY);

        assertThat(ok("c", "vote " + id)).contains("consent to guestbook 3");
        until("c", "query guestbook Read after=0", "Meanwhile");
        until("c", "status", "The node is finalizing transactions");
        assertThat(member("value", "c", "call guestbook Write text=Back")).isEqualTo("2");
        String block = member("block", "c", "status");
        List.of("a", "b", "d", "e").forEach(node -> until(node, "status --json", block));
    }
}
