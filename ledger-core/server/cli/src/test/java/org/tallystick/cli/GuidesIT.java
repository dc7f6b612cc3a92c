package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;

/**
 * Runs the code blocks of the integrator's guides as they are written, on one network whose nodes are processes. Each organisation has
 * its own working directory, and only cards, the genesis and the trust file are copied between them. A line without a prompt is Assen's.
 */
@Timeout(900)
class GuidesIT extends Terminal {
    private static final List<String> FOUNDERS = List.of("assen", "breda", "cuijk", "delft");
    private static final List<String> ORGANISATIONS = List.of("assen", "breda", "cuijk", "delft", "emmen", "gouda");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z][A-Z_]+\\b|\\w+\\.example:30303");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** What Assen's status shows once the commands of a section have taken effect. */
    private static final Map<String, String> EFFECTS = Map.of(
            "further-commands.md.txt: Release a contract", "counter 2 since",
            "change-validators.md: Add a validator", "emmen online",
            "change-validators.md: Remove or replace a validator", "epoch 2",
            "governance.md: Propose and vote", "epoch 3",
            "governance.md: Delay execution with a timelock", "epoch 4");

    /** {@code RunATownIT} runs an application, and {@code NetworkSetupTest} another engine. Each needs a network of its own. */
    private static final Set<String> OTHER_NETWORKS = Set.of(
            "configure.md: Run an application",
            "configure.md: Use another consensus engine",
            "configure.md: Configure and run a node");

    /** Single commands that do not belong to this network's story. {@link DocumentedCommandsTest} checks their syntax. */
    private static final Set<String> SEPARATE_EXAMPLES = Set.of(
            "configure.md: Free disk space",
            "members.md: Grant and revoke roles",
            "members.md: Set a quota",
            "members.md: Set per-account quotas",
            "change-validators.md: Recover a ledger",
            "governance.md: Pause a contract");

    private final Map<String, String> values = new HashMap<>(Map.of("SHOP", "1".repeat(64), "OTHER", "2".repeat(64)));
    private final Set<String> running = new LinkedHashSet<>();

    /** The names of the commands that each organisation has run, by section. */
    private final Map<String, Map<String, List<String>>> typed = new HashMap<>();

    @Test
    void theGuidesWorkAsWrittenWithTheStatedNumberOfCommands() throws Exception {
        prepareMachines();

        follow("create-a-network.md");
        for (String founder : FOUNDERS) {
            assertThat(commandsOf(founder, "create-a-network.md"))
                    .startsWith("init", founder.equals("assen") ? "create" : "join", "run");
        }
        follow("members.md");
        stop("gouda");
        running.remove("gouda");
        follow("configure.md");
        follow(Path.of("src/test/resources/further-commands.md.txt")); // releases code, which the new validator needs
        follow("change-validators.md");
        String adding = "change-validators.md: Add a validator";
        assertThat(commandsOf("emmen", adding)).containsExactly("init", "run");
        FOUNDERS.forEach(governor -> assertThat(commandsOf(governor, adding)).containsExactly("propose"));
        follow("governance.md");

        assertThat(typed).containsKeys(EFFECTS.keySet().toArray(String[]::new));
        stop("cuijk"); // from now on a quorum needs the new validator
        assertThat(member("value", "emmen/ledger", "call counter Add times=1")).isEqualTo("2");
    }

    @Test
    void theDevelopmentNodeOfTheCliGuideStarts() throws Exception {
        DocumentedCommand command = DocumentedCommand.allIn(Path.of("../../docs/run/configure.md"), Set.of()).stream()
                .filter(found -> found.isInBlock() && found.args().contains("/tmp/trial"))
                .findFirst()
                .orElseThrow();
        String[] args =
                command.args().stream().map(arg -> arg.replace("/tmp/", "")).toArray(String[]::new);
        ProcessBuilder node = java(System.getProperty("java.class.path"), TallystickCli.class, args);
        command.environment().forEach((name, value) -> node.environment().put(name, value.replace(":8640", ":0")));

        start("trial", node);

        until("trial", "status", "finalizing transactions");
    }

    private void prepareMachines() throws IOException {
        Jars.build(directory.resolve("app.jar"), Jars.counter(1));
        Jars.build(directory.resolve("app-2.jar"), Jars.counter(2));
        for (String organisation : ORGANISATIONS) {
            Files.createDirectory(directory.resolve(organisation));
            String address = freeAddress();
            while (values.containsValue(address)) {
                address = freeAddress();
            }
            values.put(organisation + ".example:30303", address);
        }
        send(directory.resolve("app.jar"), "app.jar");
        send(directory.resolve("app-2.jar"), "app-2.jar");
    }

    private void send(Path file, String name) throws IOException {
        for (String organisation : ORGANISATIONS) {
            Files.copy(file, directory.resolve(organisation).resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private List<String> commandsOf(String organisation, String sections) {
        return typed.keySet().stream()
                .filter(section -> section.startsWith(sections))
                .sorted()
                .flatMap(section -> typed.get(section).getOrDefault(organisation, List.of()).stream())
                .toList();
    }

    private void follow(String guide) throws Exception {
        follow(Path.of("../../docs/run", guide));
    }

    private void follow(Path guide) throws Exception {
        String previous = "";
        for (DocumentedCommand command : DocumentedCommand.allIn(guide, Set.of())) {
            String section = guide.getFileName() + ": " + command.heading();
            if (command.isInBlock() && !OTHER_NETWORKS.contains(section) && !SEPARATE_EXAMPLES.contains(section)) {
                if (!section.equals(previous)) {
                    awaitEffectOf(previous);
                }
                previous = section;
                String organisation = command.prompt().orElse("assen");
                typed.computeIfAbsent(section, unused -> new HashMap<>())
                        .computeIfAbsent(organisation, unused -> new ArrayList<>())
                        .add(command.args().get(0));
                execute(organisation, command);
            }
        }
        assertThat(previous).as("the last section with commands in %s", guide).isNotEmpty();
        awaitEffectOf(previous);
    }

    private void awaitEffectOf(String section) {
        if (EFFECTS.containsKey(section)) {
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(type("assen/ledger", "status").out()).contains(EFFECTS.get(section)));
        }
    }

    private void execute(String organisation, DocumentedCommand command) throws Exception {
        Path home = directory.resolve(organisation);
        String[] args = command.args().stream()
                .map(arg ->
                        PLACEHOLDER.matcher(arg).replaceAll(word -> values.getOrDefault(word.group(), word.group())))
                .toArray(String[]::new);
        if (args[0].equals("run")) {
            ProcessBuilder node = java(System.getProperty("java.class.path"), TallystickCli.class, args);
            start(organisation, node.directory(home.toFile()));
            running.add(organisation);
            return;
        } else if (running.contains(organisation)) {
            awaitLatestBlock(organisation);
        }
        if (command.args().contains(TrustFile.NAME)) {
            send(directory.resolve("assen/ledger").resolve(TrustFile.NAME), TrustFile.NAME);
        }
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(home), environment, output, output, Optional.empty()).execute(args);
        assertThat(Exit.values()[code]).as("%s%n%s", command, output).isIn(expectedExits(command.args()));
        passOn(home, command.args(), output.toString());
    }

    private static List<Exit> expectedExits(List<String> args) {
        if (args.get(0).equals("status")) {
            return List.of(Exit.OK, Exit.ATTENTION); // on a busy machine, a validator may appear to be offline
        }
        boolean listsCalls = args.get(0).equals("call") && args.size() == 2;
        return List.of(listsCalls ? Exit.USAGE : Exit.OK);
    }

    /** People type more slowly than blocks travel. */
    private void awaitLatestBlock(String organisation) {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).untilAsserted(() -> {
            long latest = 0;
            for (String other : running) {
                latest = Math.max(latest, heightOf(other));
            }
            assertThat(type(organisation + "/ledger", "status").out()).contains("finalizing transactions");
            assertThat(heightOf(organisation)).isGreaterThanOrEqualTo(latest);
        });
    }

    /** Returns 0 for a node that is still starting. */
    private long heightOf(String organisation) throws MalformedException {
        var height = JsonText.parse(
                        type(organisation + "/ledger", "status --json").out())
                .members()
                .get("height");
        return height == null ? 0 : Long.parseLong(height.text());
    }

    /** Does what the guides ask for between the commands: sends files, and notes the ids that were printed. */
    private void passOn(Path home, List<String> args, String output) throws IOException {
        switch (args.get(0)) {
            case "init" -> send(home.resolve("ledger/card.json"), args.get(1) + ".json");
            case "create" -> {
                send(Files.copy(home.resolve("genesis.json"), directory.resolve("genesis.json")), "genesis.json");
                note("CHAIN_ID", "(\\w{64})\\s*$", output);
            }
            case "join" -> assertThat(output).contains("Your card is in it unchanged");
            case "keys" -> note(args.contains("--new") ? "CLERK" : "ACCOUNT", "account (\\w{64})", output);
            case "propose" -> note("ID", "tallystick vote (\\w{64})", output);
            case "call" -> note("TRANSACTION", "as transaction (\\w{64})", output);
            default -> {}
        }
    }

    private void note(String placeholder, String pattern, String output) {
        Matcher value = Pattern.compile(pattern).matcher(output);
        if (value.find()) {
            values.put(placeholder, value.group(1));
        }
    }
}
