package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.tallystick.api.Health.Cause;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;
import org.tallystick.fixtures.Programs;
import org.tallystick.node.SettingsFile;
import org.tallystick.support.AtomicFiles;

/**
 * Causes the runbook's conditions one after another, on validator d of four standalone nodes. Each case checks the cause that
 * {@code status} names, applies the remedy that it prints, and sees a call become final with nothing lost. To save
 * time, a case takes over the network of the previous one if that has passed. {@code -Drunbook.cases=REGEX} selects cases by name.
 */
class RunbookIT extends Terminal {
    private static final List<String> NODES = List.of("a", "b", "c", "d");
    private static final Pattern COMMAND = Pattern.compile("`tallystick ([^`]+)`");
    private static final String LARGE_CALL = "call counter Note text=" + "x".repeat(20_000);
    private static final int SLOW_BYTES_PER_SECOND = 8_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final Map<String, PeerProxy> proxies = new LinkedHashMap<>();
    private String chainId;
    private long total;
    private boolean isNetworkHealthy;

    /** What {@code status} prints for one problem. */
    private record Printed(String text, String remedy) {
        /** Returns the printed command that starts with the given word. */
        String command(String name) {
            return COMMAND.matcher(remedy)
                    .results()
                    .map(match -> match.group(1))
                    .filter(command -> command.startsWith(name))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no command " + name + " in: " + remedy));
        }
    }

    @TestFactory
    Stream<DynamicTest> eachCauseIsNamedAndItsRemedyWorks() {
        Pattern selected = Pattern.compile(System.getProperty("runbook.cases", ""));
        return Stream.of(
                        dynamicTest("other genesis", this::otherGenesis),
                        scenario("duplicate key", this::duplicateKey),
                        scenario("reachable one way", this::oneWay),
                        scenario("saturated link", this::saturatedLink),
                        scenario("unreachable, then behind", this::unreachableThenBehind),
                        scenario("other version", this::otherVersion),
                        scenario("clock skew on an idle ledger", this::clockSkew),
                        scenario("waiting for consent", this::awaitingConsent),
                        scenario("full disk", this::fullDisk))
                .filter(test -> selected.matcher(test.getDisplayName()).find());
    }

    /** Returns a case that starts and ends with a healthy network. */
    private DynamicTest scenario(String name, Executable steps) {
        return dynamicTest(name, () -> {
            if (!isNetworkHealthy) {
                startNetwork("agreed");
                assertRecovered();
            }
            isNetworkHealthy = false;
            steps.execute();
            assertRecovered();
            isNetworkHealthy = true;
        });
    }

    @AfterEach
    void closeProxies() throws IOException {
        for (PeerProxy proxy : proxies.values()) {
            proxy.close();
        }
    }

    private void otherGenesis() throws Exception {
        startNetwork("other");

        Printed onPeer = awaitCause("a", Cause.OTHER_GENESIS, "d");
        Printed printed = awaitCause("d", Cause.OTHER_GENESIS, "a");
        assertThat(type("d", "status").out()).doesNotContain("SUSPENDED");
        assertThat(onPeer.remedy()).contains("The operators of d and of this node");
        assertThat(statusMember("id", "d", Exit.NOT_READY)).isNotEqualTo(chainId);

        assertThat(printed.remedy()).contains("stops the node, moves `genesis.json`, `store`, `store.witness`");
        stop("d");
        for (String file : List.of("genesis.json", "store", "store.witness")) {
            Files.move(directory.resolve("d").resolve(file), directory.resolve("wrong-" + file));
        }
        ok("d", printed.command("join").replace("GENESIS", "agreed.json").replace("ID", chainId));
        run("d", printed);
        assertRecovered();
        isNetworkHealthy = true;
    }

    private void duplicateKey() throws Exception {
        Path copy = Files.createDirectory(directory.resolve("copy"));
        try (Stream<Path> files = Files.list(directory.resolve("d"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.delete(copy.resolve("store.witness")); // the copy has the keys and the settings, but no store
        configure("copy", "listen=" + freeAddress() + "\nannounce=");
        start("copy");
        awaitOwnCause("copy", Cause.DUPLICATE_KEY);

        awaitCause("a", Cause.DUPLICATE_KEY, "d");
        until("d", "status", "This process connected first");
        until("copy", "status", "This process is rejected by a, b, c");
        assertThat(type("copy", "status --json").out())
                .contains("STALLED", "DUPLICATE_KEY")
                .doesNotContain("firewall", "UNREACHABLE", "declare-loss");
        until("a", "status", "d online");
        add("d"); // the first process keeps its connections

        stop("d");
        awaitCause("a", Cause.SUSPENDED, "d"); // the copy has taken over, and has lost its votes
        start("d");
        until("a", "status", "d online");
        add("d"); // the process with the vote journal has replaced it

        assertThat(awaitOwnCause("copy", Cause.DUPLICATE_KEY).remedy())
                .contains("keeps the process that has the current store");
        stop("copy");
    }

    private void oneWay() throws Exception {
        proxies.get("d").setBlocked(true);
        proxies.get("a").setBlocked(true); // ends the connection, whichever side opened it
        awaitCause("a", Cause.UNREACHABLE, "d");
        proxies.get("a").setBlocked(false);

        // The address that the copy of d has announced in an earlier case may fail first.
        String address = proxies.get("d").address();
        Printed printed = await().atMost(TIMEOUT)
                .until(
                        () -> awaitCause("a", Cause.ONE_WAY, "d"),
                        problem -> problem.text().contains(address));

        assertThat(printed.remedy()).contains("The operator of d opens its peer port");
        proxies.get("d").setBlocked(false);
    }

    private void saturatedLink() throws Exception {
        throttle(SLOW_BYTES_PER_SECOND);
        ExecutorService callers = Executors.newCachedThreadPool();
        for (int caller = 0; caller < 8; caller++) {
            callers.execute(() -> {
                while (!callers.isShutdown()) {
                    type("a", LARGE_CALL);
                }
            });
        }
        try {
            Printed printed = awaitCause("a", Cause.SATURATED_LINK, "d");
            awaitCause("d", Cause.SATURATED_LINK, "a");

            assertThat(printed.remedy()).contains("more bandwidth");
            throttle(0);
        } finally {
            callers.shutdown();
        }
        await().atMost(TIMEOUT).until(callers::isTerminated);
    }

    private void unreachableThenBehind() throws Exception {
        stop("d");
        Printed unreachable = awaitCause("a", Cause.UNREACHABLE, "d");
        assertThat(unreachable.remedy()).contains("The operator of d starts the node");
        for (int block = 0; block < 16; block++) {
            ok("a", LARGE_CALL);
        }
        add("a");
        throttle(SLOW_BYTES_PER_SECOND);
        run("d", unreachable);

        Printed behind = awaitCause("a", Cause.BEHIND, "d");
        awaitOwnCause("d", Cause.BEHIND);

        throttle(0);
        assertThat(type("d", behind.command("status")).out()).contains("The node is finalizing transactions");
    }

    private void otherVersion() throws Exception {
        stop("d");
        startMisconfigured(1);

        Printed printed = awaitCause("a", Cause.OTHER_VERSION, "d");
        assertThat(awaitCause("d", Cause.OTHER_VERSION, "a").text()).contains("protocol mismatch");

        assertThat(printed.remedy()).contains("older version upgrades, and restarts the node");
        stop("d");
        startMisconfigured(0); // the next case sets its clock
    }

    private void clockSkew() throws Exception {
        String height = JsonText.parse(type("a", "status --json").out())
                .members()
                .get("height")
                .text();
        Path fault = Files.createFile(directory.resolve(MisconfiguredNode.WRONG_CLOCK));

        Printed printed = awaitCause("a", Cause.CLOCK_SKEW, "d");
        assertThat(awaitOwnCause("d", Cause.CLOCK_SKEW).text()).contains("600 s behind");
        assertThat(statusMember("height", "a", Exit.ATTENTION)).isEqualTo(height);

        assertThat(printed.remedy()).contains("The operator of d synchronises the host's clock");
        Files.delete(fault);
    }

    private void awaitingConsent() throws Exception {
        buildCounter(2);
        String proposal = member("id", "a", "propose release counter.jar --grace 2s");
        for (String governor : List.of("b", "c")) {
            until(governor, "vote", proposal);
            ok(governor, "vote " + proposal);
        }
        until("a", "status", "Active:     counter 2");
        add("a");
        until("d", "status --json", "STALLED");
        awaitOwnCause("d", Cause.AWAITING_CONSENT);

        until("a", "status", "When it left the network");
        assertThat(awaitCause("a", Cause.AWAITING_CONSENT, "d").remedy()).contains("The operator of d reviews");
        ok("d", awaitOwnCause("d", Cause.AWAITING_CONSENT).command("contract accept"));
    }

    private void fullDisk() throws Exception {
        assumeTrue(canMount(), "needs unshare, and the right to mount in a namespace");
        stop("d");
        ProcessBuilder command = java(System.getProperty("java.class.path"), TallystickCli.class, "run", "-d", "d");
        String script = "mv d/store saved && mkdir d/store && mount -t tmpfs -o size=160m tmpfs d/store"
                + " && cp -a saved/. d/store && exec \"$@\"";
        command.command().addAll(0, List.of("unshare", "--map-root-user", "--mount", "sh", "-c", script, "sh"));
        Process node = start("d", command);
        assertRecovered();
        Path filler = Path.of("/proc/" + node.pid() + "/root" + directory.resolve("d/store/old-backup"));
        await().atMost(TIMEOUT).until(() -> {
            fill(filler);
            ok("a", LARGE_CALL);
            return type("d", "status").out().contains("Problem:    DISK_FULL\n");
        });
        add("a");

        assertThat(awaitCause("a", Cause.DISK_FULL, "d").remedy()).contains("The operator of d frees disk space");
        assertThat(awaitOwnCause("d", Cause.DISK_FULL).remedy()).contains("Free disk space");
        Files.delete(filler);
    }

    private static boolean canMount() throws InterruptedException {
        try {
            return Programs.attempt(new ProcessBuilder("unshare", "--map-root-user", "--mount", "true"))
                            .code()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static void fill(Path file) {
        byte[] block = new byte[64 << 10];
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException full) {
            assertThat(file).exists();
        }
    }

    /** No node names a problem, a call through d becomes final, and every node has all earlier calls. */
    private void assertRecovered() throws Exception {
        for (String node : NODES) {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(300))
                    .untilAsserted(() -> assertThat(type(node, "status").out())
                            .contains("The node is finalizing transactions", "a online, b online, c online, d online")
                            .doesNotContain("Problem:"));
        }
        add("d");
        NODES.forEach(node -> until(node, "query counter Total", Long.toString(total)));
    }

    private void add(String node) throws Exception {
        total += 1_000;
        assertThat(member("value", node, "call counter Add times=1000")).isEqualTo(Long.toString(total));
    }

    private Printed awaitCause(String node, Cause cause, String peer) {
        return awaitProblem(node, cause + " \\(" + peer + "\\)");
    }

    private Printed awaitOwnCause(String node, Cause cause) {
        return awaitProblem(node, cause.name());
    }

    private Printed awaitProblem(String node, String title) {
        Pattern problem = Pattern.compile("Problem: +" + title + "\n +(.*)\nRemedy: +(.*)");
        String[] status = {""};
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            status[0] = type(node, "status").out();
            assertThat(status[0]).containsPattern(problem);
        });
        System.out.println("status of " + node + ":\n" + status[0]);
        Matcher match = problem.matcher(status[0]);
        assertThat(match.find()).isTrue();
        return new Printed(match.group(1), match.group(2));
    }

    /** Waits for the exit code, since a busy machine can make a node seem stalled for a moment. */
    private String statusMember(String name, String node, Exit expected) throws Exception {
        Typed typed = await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> type(node, "status --json"), status -> status.exit() == expected);
        return JsonText.parse(typed.out()).members().get(name).text();
    }

    private void run(String node, Printed printed) throws IOException {
        start(
                node,
                java(System.getProperty("java.class.path"), TallystickCli.class, printed.command("run"), "-d", node));
    }

    private void startMisconfigured(int versionOffset) throws IOException {
        start("d", java(System.getProperty("java.class.path"), MisconfiguredNode.class, "d", "" + versionOffset));
    }

    private void throttle(int bytesPerSecond) {
        proxies.values().forEach(proxy -> proxy.throttle(bytesPerSecond));
    }

    /** Replaces any earlier network with a new one behind proxies. Validator d joins the genesis with the given name. */
    private void startNetwork(String genesisOfD) throws Exception {
        killNodes();
        closeProxies();
        AtomicFiles.deleteTree(directory);
        Files.createDirectory(directory);
        total = 0;
        for (String node : NODES) {
            String address = freeAddress();
            proxies.put(node, new PeerProxy(address));
            ok(
                    node,
                    "init " + node + " --listen " + address + " --address "
                            + proxies.get(node).address());
            configure(node, "announce=" + proxies.get(node).address());
        }
        buildCounter(1);
        Map<String, String> chainIds = Map.of("agreed", found("agreed"), "other", found("other"));
        chainId = chainIds.get("agreed");
        for (String node : NODES) {
            String genesis = node.equals("d") ? genesisOfD : "agreed";
            ok(node, "join " + genesis + ".json " + chainIds.get(genesis));
            start(node);
        }
    }

    /** Writes {@code NAME.json} for the same founders, and returns its chain id. */
    private String found(String name) throws Exception {
        String cards = NODES.stream().map(node -> node + "/card.json").collect(Collectors.joining(" "));
        String id = member("id", "coordinator", "create " + name + " " + cards + " --jar counter.jar");
        Files.move(directory.resolve("genesis.json"), directory.resolve(name + ".json"));
        return id;
    }

    private void configure(String node, String settings) throws IOException {
        Files.writeString(
                directory.resolve(node).resolve(SettingsFile.NAME), "\n" + settings + "\n", StandardOpenOption.APPEND);
    }

    private void buildCounter(int version) throws IOException {
        Jars.build(directory.resolve("counter.jar"), """
                import org.tallystick.contract.*;
                public class Counter extends RecordContract {
                    public record Add(long times) implements Call<Long> {}
                    public record Note(String text) implements Call<Long> {}
                    public record Total() implements Query<Long> {}
                    private final StateValue<Long> total = value("total", Long.class);
                    public Counter() {
                        super("counter", #);
                        call(Add.class, (add, state) -> {
                            total.set(state, total.get(state).orElse(0L) + add.times());
                            return total.get(state).get();
                        });
                        call(Note.class, (note, state) -> 0L);
                        query(Total.class, (ask, state) -> total.get(state).orElse(0L));
                    }
                }
                """.replace("#", Integer.toString(version)));
    }
}
