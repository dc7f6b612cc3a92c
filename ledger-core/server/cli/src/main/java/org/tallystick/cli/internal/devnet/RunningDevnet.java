package org.tallystick.cli.internal.devnet;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.tallystick.cli.internal.command.CommandTarget;
import org.tallystick.cli.internal.command.DevnetLocator;
import org.tallystick.cli.internal.command.RunningHost;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.console.Shell;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.MemberCard;

/** A development network in the process that supervises it. It uses its nodes only through CLI commands. Thread-safe. */
public final class RunningDevnet implements CommandTarget, AutoCloseable {
    /** The symbol of the asset that the ready accounts hold, and their first balance. */
    static final String SYMBOL = "DEMO";

    static final long BALANCE = 1_000_000;

    private static final long POLL_MS = 100;

    /** Short, since a node that needs its operator never becomes ready. */
    private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(30);

    private final DevnetDirectory directory;
    private final Consumer<String> events;
    private final DevnetNodes nodes;
    private final Object decisionLock = new Object(); // a governor has one open proposal at a time
    private volatile boolean isClosed;
    private volatile boolean repeatsReplies = true;
    private Genesis genesis; // guarded by this; null until it is needed

    /** @param events prints a text in the devnet's terminal */
    RunningDevnet(DevnetDirectory directory, Consumer<String> events) {
        this.directory = directory;
        this.events = events;
        this.nodes = new DevnetNodes(directory.path(), events);
    }

    public static RunningDevnet of(CommandTarget target) {
        if (target instanceof RunningDevnet devnet) {
            return devnet;
        }
        throw Exit.USAGE.because("this is the directory of a node; name the devnet's directory with -d");
    }

    @Override
    public RunningNode node(Optional<String> tenant, Duration timeout) {
        throw notANode();
    }

    @Override
    public RunningHost asHost() {
        throw notANode();
    }

    private Exit.CommandFailure notANode() {
        return Exit.USAGE.because("this is the directory of a devnet; name one of its nodes, as in -d "
                + Shell.LOCAL.quote(directory.path().resolve("node1").toString()));
    }

    DevnetNodes nodes() {
        return nodes;
    }

    /** Prints a text in the devnet's terminal. */
    void report(String text) {
        events.accept(text);
    }

    synchronized Genesis genesis() {
        if (genesis == null) {
            genesis = directory.genesis();
        }
        return genesis;
    }

    /**
     * Starts all nodes, blocks until a transaction is final, and returns a sentence about it.
     *
     * @param toleratesProblems whether to report a failure of some nodes or of the transaction, instead of throwing it
     */
    String startAll(boolean toleratesProblems) throws IOException, InterruptedException {
        List<String> names = directory.nodeNames();
        names.forEach(name -> nodes.launch(name, Optional.empty()));
        Files.deleteIfExists(directory.path().resolve(DevnetInstructions.PROOF_FILE));
        Consumer<Exit.CommandFailure> onProblem = problem -> {
            if (!toleratesProblems || isClosed) {
                throw problem;
            }
            report(problem.getMessage());
        };
        for (String name : names) {
            try {
                nodes.awaitListening(name);
            } catch (Exit.CommandFailure e) {
                onProblem.accept(e);
            }
        }
        String node = nodes.firstRunning();
        try {
            awaitStatus(node, "finalise transactions", DevnetReadiness::isRunning);
            Map<?, ?> result = nodes.execute(node, firstTransaction(node));
            return String.format(
                    Locale.ROOT,
                    "Ready: a transaction was final in block %s after %.1f s.",
                    result.get("height"),
                    ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0);
        } catch (Exit.CommandFailure e) {
            onProblem.accept(e);
            return "The nodes run, but no transaction has become final.";
        }
    }

    /** Funds and admits the accounts of a new network; a later start stores its time. */
    private List<String> firstTransaction(String node) throws IOException, InterruptedException {
        boolean isFunded = nodes.execute(node, List.of("query", "token", "AssetOf", "asset=" + asset()))
                        .get("value")
                != null;
        if (isFunded) {
            return List.of(
                    "kv", "put", "devnet-" + node, "started", Instant.now().toString());
        }
        List<String> words = new ArrayList<>();
        List<String> holders = new ArrayList<>(DevnetDirectory.ACCOUNTS);
        holders.add(accountOf(issuer()).toString()); // it signs the calls that name no key
        for (String holder : holders) {
            words.add(words.isEmpty() ? "call" : "+");
            words.addAll(List.of("token", "Issue", "symbol=" + SYMBOL, "to=" + holder, "amount=" + BALANCE));
        }
        if (genesis().lists(Genesis.MEMBERS_CONTRACT)) { // so that they can also write through a gateway
            for (String account : DevnetDirectory.ACCOUNTS) {
                words.addAll(List.of("+", "members", "AdmitAccount", "organisation=" + issuer(), "account=" + account));
            }
        }
        words.addAll(List.of("--key", directory.accountKeyFile(issuer()).toString()));
        return words;
    }

    private String issuer() throws IOException {
        return directory.nodeNames().get(0);
    }

    private Hash asset() throws IOException {
        return TokenContract.assetId(accountOf(issuer()), SYMBOL);
    }

    private AccountId accountOf(String node) throws IOException {
        return MemberCard.read(directory.cardFile(node)).governor().account();
    }

    /** Whether the first running node can finalise transactions. */
    boolean canFinalise() throws InterruptedException {
        return DevnetReadiness.isRunning(nodes.execute(nodes.firstRunning(), List.of("status")));
    }

    /** Blocks until a node's {@code status} meets a condition; throws with its health after the timeout. */
    void awaitStatus(String node, String goal, Predicate<Map<?, ?>> condition) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Map<?, ?> status = nodes.execute(node, List.of("status"));
            if (condition.test(status)) {
                return;
            } else if (System.nanoTime() - start > DevnetNodes.TIMEOUT.toNanos()) {
                throw Exit.NOT_READY.because(node + " does not " + goal + " yet. " + status.get("detail"));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    /** Returns what a user needs to know about the running network. */
    DevnetInstructions.Summary summary() throws IOException {
        Map<String, Optional<String>> explorers = new LinkedHashMap<>();
        nodes.running().forEach(node -> explorers.put(node, nodes.explorerOf(node)));
        Map<String, AccountId> accounts = new LinkedHashMap<>();
        for (String name : DevnetDirectory.ACCOUNTS) {
            accounts.put(name, directory.account(name));
        }
        return new DevnetInstructions.Summary(
                directory.path(),
                genesis().engine(),
                explorers,
                accounts,
                asset(),
                genesis().lists(Genesis.MEMBERS_CONTRACT));
    }

    Reply status() throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        List<Object> json = new ArrayList<>();
        for (String node : directory.nodeNames()) {
            Optional<Long> process = nodes.processIdOf(node);
            Map<String, Object> row =
                    new LinkedHashMap<>(object("name", node, "state", process.isPresent() ? "STARTING" : "STOPPED"));
            process.ifPresent(id -> row.put("pid", id));
            String line = String.format(Locale.ROOT, "%-7s %s", node, row.get("state"));
            if (nodes.running().contains(node)) {
                Map<?, ?> status = nodes.execute(node, List.of("status"));
                row.putAll(object(
                        "state",
                        status.get("state"),
                        "height",
                        status.get("height"),
                        "validator",
                        hasValidator(status, node)));
                nodes.explorerOf(node).ifPresent(address -> row.put("page", address));
                line = String.format(
                        Locale.ROOT,
                        "%-7s %-8s %-10s block %-6s %s",
                        node,
                        status.get("state"),
                        hasValidator(status, node) ? "validator" : "observer",
                        status.get("height"),
                        row.getOrDefault("page", ""));
            }
            lines.add(line);
            json.add(row);
        }
        return Reply.ok(String.join("\n", lines)).with("nodes", json);
    }

    private static boolean hasValidator(Map<?, ?> status, String name) {
        return ((Map<?, ?>) status.get("validators")).containsKey(name);
    }

    /** Stops nodes, and warns if the others cannot finalise transactions. */
    Reply stop(List<String> names) throws IOException, InterruptedException {
        requireNodes(names);
        List<String> lines = new ArrayList<>();
        names.forEach(node -> lines.add(node + (nodes.stop(node) ? " has stopped." : " is not running.")));
        Map<String, Map<?, ?>> statuses = nodes.statuses();
        if (statuses.isEmpty()) {
            lines.add("No node runs. To start them: " + DevnetLocator.command("start", directory.nodeNames()));
        } else {
            new DevnetReadiness(statuses).missingQuorum().ifPresent(lines::add);
        }
        return announce(names, lines);
    }

    /**
     * Starts nodes, and blocks until they vote or it is clear that they cannot.
     *
     * @param lossCodes a value of the setting {@code declare-loss} for this start only
     */
    Reply start(List<String> names, Optional<String> lossCodes) throws IOException, InterruptedException {
        requireNodes(names);
        if (lossCodes.isPresent() && names.stream().map(nodes::processIdOf).anyMatch(Optional::isPresent)) {
            throw Exit.IN_USE.because(
                    "a loss is declared at a start; first run " + DevnetLocator.command("stop", names));
        }
        names.forEach(node -> nodes.launch(node, lossCodes));
        for (String node : names) {
            nodes.awaitListening(node);
        }
        Optional<String> obstacle = awaitReadiness();
        List<String> lines = new ArrayList<>();
        for (String node : names) {
            if (!nodes.running().contains(node)) {
                throw Exit.FAILED.because(node + " has exited after its start; see " + nodes.logOf(node));
            }
            lines.add(node + " is running"
                    + nodes.explorerOf(node).map(" at "::concat).orElse("") + ".");
        }
        obstacle.ifPresent(lines::add);
        return announce(names, lines).with("ready", obstacle.isEmpty());
    }

    /** Blocks until all running nodes are ready. Otherwise returns the reason: at once without a quorum, else after a timeout. */
    private Optional<String> awaitReadiness() throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            Map<String, Map<?, ?>> statuses = nodes.statuses();
            if (statuses.isEmpty()) {
                return Optional.of("No node responds.");
            }
            DevnetReadiness readiness = new DevnetReadiness(statuses);
            if (readiness.missingQuorum().isPresent()) {
                return readiness.missingQuorum();
            } else if (readiness.pendingNode().isEmpty() || System.nanoTime() - start > READINESS_TIMEOUT.toNanos()) {
                return readiness.pendingNode();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS * statuses.size());
        }
    }

    private void requireNodes(List<String> names) throws IOException {
        if (!directory.nodeNames().containsAll(names)) {
            throw Exit.USAGE.because("name one of the nodes " + String.join(", ", directory.nodeNames()));
        }
    }

    /** Stops repeating the replies of commands in the devnet's terminal, for a caller that prints them there itself. */
    void muteReplies() {
        repeatsReplies = false;
    }

    private Reply announce(List<String> names, List<String> lines) {
        String text = String.join("\n", lines);
        if (repeatsReplies) {
            report(text);
        }
        List<Object> json = new ArrayList<>();
        for (String node : names) {
            Map<String, Object> row = new LinkedHashMap<>(object("name", node));
            nodes.explorerOf(node).ifPresent(address -> row.put("page", address));
            json.add(row);
        }
        return Reply.ok(text).with("nodes", json);
    }

    Reply add(boolean isValidator) throws IOException, InterruptedException {
        boolean hasMembers = genesis().lists(Genesis.MEMBERS_CONTRACT);
        if (isValidator && genesis().governance().isEmpty()) {
            throw Exit.USAGE.because(
                    "the engine " + genesis().engine() + " cannot change its validators; leave out --validator");
        } else if ((isValidator || hasMembers) && !canFinalise()) {
            Optional<String> obstacle = awaitReadiness();
            if (obstacle.isPresent()) {
                throw Exit.NOT_READY.because("no node was added, since the governors cannot decide. " + obstacle.get());
            }
        }
        String node = directory.addNode();
        if (hasMembers) {
            decide(List.of("admit", directory.cardFile(node).toString()), List.of());
        }
        Reply started = start(List.of(node), Optional.empty());
        if (!isValidator) {
            return started;
        }
        decide(List.of("add", directory.cardFile(node).toString()), List.of());
        awaitStatus(node, "validate", status -> hasValidator(status, node) && DevnetReadiness.isRunning(status));
        return announce(List.of(node), List.of(node + " is a validator."));
    }

    /**
     * Proposes changes, and approves them with the keys of as many governors as are needed. Their nodes need not run.
     *
     * @param changes the arguments of {@code propose}
     */
    void decide(List<String> changes, List<ContractCode> code) throws IOException, InterruptedException {
        Map<AccountId, String> keyFiles = new LinkedHashMap<>();
        for (String node : directory.nodeNames()) {
            keyFiles.put(accountOf(node), directory.accountKeyFile(node).toString());
        }
        synchronized (decisionLock) {
            new DevnetGovernance(nodes, keyFiles).decide(changes, code);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        nodes.close();
    }
}
