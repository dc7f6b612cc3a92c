package org.tallystick.cli.internal.devnet;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.DevnetLocator;
import org.tallystick.cli.internal.command.EnginePluginOption;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Shell;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.EngineJarFiles;

/** What a devnet prints when it is ready, and the check that the printed commands work. */
final class DevnetInstructions {
    /** The file that the printed commands create. */
    static final String PROOF_FILE = "hello.proof";

    /** The body of the printed HTTP request. */
    static final String QUERY = "{\"store\":\"demo\",\"key\":\"greeting\"}";

    /** Holds {@link #QUERY} on Windows, whose shells have no common way to pass quotes. */
    static final String QUERY_FILE = "query.json";

    private static final String CLI = Shell.LOCAL.localScript(DevnetLocator.LAUNCHER);

    private final Summary summary;
    private final boolean hasProxy;

    /**
     * A running devnet.
     *
     * @param explorers of the running nodes, by name and in order; at least one entry
     * @param asset that the accounts hold
     */
    record Summary(
            Path directory,
            String engine,
            Map<String, Optional<String>> explorers,
            Map<String, AccountId> accounts,
            Hash asset,
            boolean hasMembers) {}

    /** A shell command, and a text that its output contains. */
    record Step(String command, String expected) {}

    /** @param environment of the user's shell */
    DevnetInstructions(Summary summary, Map<String, String> environment) {
        this.summary = summary;
        this.hasProxy = Stream.of("http_proxy", "all_proxy", "ALL_PROXY").anyMatch(environment::containsKey);
    }

    private List<String> nodes() {
        return List.copyOf(summary.explorers().keySet());
    }

    private Optional<String> explorer() {
        return summary.explorers().get(nodes().get(0));
    }

    private String changeDirectory() {
        return Shell.LOCAL.changeTo(summary.directory());
    }

    /** The finality of proof of work is probabilistic, and cannot be proven. */
    private boolean hasProofs() {
        return !summary.engine().equals(PowEngine.NAME);
    }

    private String engineJarOptions() {
        return EngineJarFiles.namesIn(summary.directory()).stream()
                .map(jar -> " " + EnginePluginOption.NAME + " " + jar)
                .collect(Collectors.joining());
    }

    private List<Step> valueSteps() {
        String kv = CLI + " kv ";
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(kv + "put demo greeting hello", "Final in block"));
        steps.add(new Step(kv + "get demo greeting", "hello"));
        if (hasProofs()) {
            steps.add(new Step(kv + "prove demo greeting " + PROOF_FILE, "contains the proof"));
            steps.add(new Step(
                    CLI + " check-proof " + PROOF_FILE + " --trust " + nodes().get(0) + "/" + TrustFile.NAME
                            + engineJarOptions(),
                    "\"text\":\"hello\""));
        }
        explorer().ifPresent(address -> steps.add(new Step(curl(address), "\"hello\"")));
        return steps;
    }

    /** In Windows PowerShell, {@code curl} without its extension is another command. */
    private String curl(String address) {
        Shell shell = Shell.LOCAL;
        String target =
                (hasProxy ? "--noproxy " + shell.quote("*") + " " : "") + address + "/v1/contracts/kv/queries/Get";
        String header = "-H " + shell.quote("Content-Type: application/json");
        return shell == Shell.WINDOWS
                ? "curl.exe " + target + " " + header + " -d " + shell.quote("@" + QUERY_FILE)
                : "curl " + target + " \\\n    " + header + " -d " + shell.quote(QUERY);
    }

    private List<Step> tokenSteps() {
        String transfer = "call token Transfer asset=" + RunningDevnet.SYMBOL + " to=bob amount=5";
        return List.of(new Step(CLI + " " + transfer, "Final in block"), new Step(CLI + " show account bob", "(bob)"));
    }

    private List<Step> nodeSteps() {
        String last = nodes().get(nodes().size() - 1);
        return List.of(
                new Step(CLI + " devnet stop " + last, last + " has stopped"),
                new Step(CLI + " devnet start " + last, last + " is running"));
    }

    String text() {
        List<String> lines = new ArrayList<>();
        explorer().ifPresent(address -> {
            lines.add(row("Explorer", address));
            lines.add(row("HTTP API", address + "/v1/openapi.json"));
        });
        lines.add(row("Nodes", describeNodes()));
        lines.add(row(
                "Accounts",
                String.format(
                        Locale.ROOT,
                        "%s and node1, with %,d %s each",
                        String.join(", ", DevnetDirectory.ACCOUNTS),
                        RunningDevnet.BALANCE,
                        RunningDevnet.SYMBOL)));
        lines.add(row("", "The CLI signs as node1; for alice, append --key accounts/alice.p12."));
        lines.add(row("", "In the explorer, import accounts/alice.pem under My key."));
        if (summary.hasMembers()) {
            lines.add(row("", "To let a key of your own write, run " + CLI + " admit ACCOUNT."));
        }
        lines.add("");
        lines.add((hasProofs() ? "Write, read and prove" : "Write and read")
                + " a value. Paste this into another terminal:");
        lines.add("  " + changeDirectory());
        valueSteps().forEach(step -> lines.add("  " + step.command()));
        lines.add("");
        lines.add("Transfer tokens, and look at an account:");
        tokenSteps().forEach(step -> lines.add("  " + step.command()));
        lines.add("");
        lines.add("Stop and start a node (see also: status, devnet status, devnet add):");
        nodeSteps().forEach(step -> lines.add("  " + step.command()));
        lines.add("");
        lines.add("Each transaction is listed below when it is final.");
        lines.add("Ctrl-C stops the network.");
        return String.join("\n", lines);
    }

    private String describeNodes() {
        List<String> nodes = nodes();
        String names = nodes.size() == 1
                ? nodes.get(0)
                : nodes.get(0) + (nodes.size() == 2 ? " and " : " to ") + nodes.get(nodes.size() - 1);
        return names + ", with the " + summary.engine() + " engine";
    }

    private static String row(String label, String value) {
        return String.format(Locale.ROOT, "  %-9s %s", label, value);
    }

    Map<String, Object> json() {
        return object(
                "directory", summary.directory(),
                "page", explorer().orElse(null),
                "nodes", nodes(),
                "accounts", summary.accounts(),
                "asset", summary.asset(),
                "commands",
                        Stream.concat(
                                        Stream.of(changeDirectory()),
                                        steps().stream().map(Step::command))
                                .toList());
    }

    private List<Step> steps() {
        return Stream.of(valueSteps(), tokenSteps(), nodeSteps())
                .flatMap(List::stream)
                .toList();
    }

    /** Runs the printed commands in order and returns their number; throws at the first that fails. */
    int check(Consumer<String> transcript) throws IOException, InterruptedException {
        for (Step step : steps()) {
            transcript.accept("\n$ " + step.command());
            transcript.accept(run(step));
        }
        return steps().size();
    }

    /** Runs a command through the shell, and returns its standard output if it has worked. */
    String run(Step step) throws IOException, InterruptedException {
        Path out = summary.directory().resolve("check.out");
        Path err = summary.directory().resolve("check.err");
        Process shell = Shell.LOCAL
                .processFor(summary.directory(), step.command())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            shell.getOutputStream().close();
            boolean hasEnded = shell.waitFor(DevnetNodes.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            String output = new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
            if (hasEnded && shell.exitValue() == 0 && output.contains(step.expected())) {
                return output;
            }
            String problem = !hasEnded
                    ? "did not end"
                    : shell.exitValue() != 0 ? "exited with " + shell.exitValue() : "did not print " + step.expected();
            String errors = new String(Files.readAllBytes(err), StandardCharsets.UTF_8);
            throw Exit.FAILED.because(
                    "the check has failed: the command " + problem,
                    (output + "\n" + errors).strip().lines().toList());
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
            Files.deleteIfExists(out);
            Files.deleteIfExists(err);
            Files.deleteIfExists(summary.directory().resolve(Shell.STEP_FILE));
        }
    }
}
