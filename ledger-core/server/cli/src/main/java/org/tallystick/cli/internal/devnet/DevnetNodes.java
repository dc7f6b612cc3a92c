package org.tallystick.cli.internal.devnet;

import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.DevnetLocator;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractCode;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.cluster.ChildJvm;

/** The node processes of a devnet, and CLI commands to them. The processes never outlive this one. Thread-safe. */
final class DevnetNodes implements AutoCloseable {
    /** For a node to start, or for the ledger to do something. Long enough for a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String LOG_FILE = "node.log";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private final Consumer<String> events;
    private final Map<String, NodeProcess> processes = new ConcurrentHashMap<>(); // added to under this
    private final Map<String, NodeSettings> sockets = new ConcurrentHashMap<>();
    private boolean isClosed; // guarded by this

    /** @param listening completes with the node's first output, or with the reason why it has exited before */
    private record NodeProcess(ChildJvm jvm, CompletableFuture<Map<?, ?>> listening) {
        boolean isListening() {
            return jvm.isAlive() && listening.isDone() && !listening.isCompletedExceptionally();
        }
    }

    DevnetNodes(Path directory, Consumer<String> events) {
        this.directory = directory;
        this.events = events;
    }

    /**
     * Starts a node's process, unless it has one, and returns at once.
     *
     * @param lossCodes a value of the setting {@code declare-loss} for this process
     */
    synchronized void launch(String name, Optional<String> lossCodes) {
        if (isClosed) {
            throw Exit.NOT_READY.because("the devnet is stopping");
        } else if (processes.containsKey(name) && processes.get(name).jvm().isAlive()) {
            return;
        }
        CompletableFuture<Map<?, ?>> listening = new CompletableFuture<>();
        ChildJvm jvm = DevnetJvm.node(directory.resolve(name), lossCodes)
                .errorsTo(logOf(name))
                .onLine(line ->
                        parse(line).filter(json -> json.containsKey("listen")).ifPresent(listening::complete))
                .start();
        NodeProcess process = new NodeProcess(jvm, listening);
        processes.put(name, process);
        jvm.process().onExit().thenRun(() -> onExit(name, process));
    }

    private void onExit(String name, NodeProcess process) {
        int code = process.jvm().process().exitValue();
        Exit exit = code > 0 && code < Exit.values().length ? Exit.values()[code] : Exit.FAILED;
        String reason = process.jvm().lastError().replaceFirst("^tallystick: ", "");
        boolean wasStarting = process.listening()
                .completeExceptionally(exit.because(name + " has not started (exit code " + code + "): " + reason));
        if (!wasStarting && process.equals(processes.get(name))) {
            events.accept(name + " has exited with code " + code + "; see " + logOf(name) + "\nTo start it: "
                    + DevnetLocator.command("start", List.of(name)));
        }
    }

    Path logOf(String name) {
        return directory.resolve(name).resolve(LOG_FILE);
    }

    /** Blocks until a launched node accepts commands; throws if it exits instead. */
    void awaitListening(String name) throws InterruptedException {
        NodeProcess process = processes.get(name);
        if (process == null) {
            throw Exit.NOT_READY.because(name + " was stopped while it started");
        }
        try {
            process.listening().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw Exit.of(e);
        } catch (TimeoutException e) {
            throw Exit.NOT_READY.because(name + " is still starting; see " + logOf(name));
        }
    }

    /** Stops a node gracefully by closing its input, and blocks until it has exited. Returns false if it was not running. */
    boolean stop(String name) {
        NodeProcess process = processes.remove(name);
        if (process == null) {
            return false;
        }
        boolean wasAlive = process.jvm().isAlive();
        process.jvm().stop(STOP_TIMEOUT);
        return wasAlive;
    }

    /** Returns the nodes that accept commands, by ascending number. */
    List<String> running() {
        return processes.entrySet().stream()
                .filter(entry -> entry.getValue().isListening())
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the JSON result of {@code status} for each of {@link #running()} that responds. */
    Map<String, Map<?, ?>> statuses() throws InterruptedException {
        Map<String, Map<?, ?>> statuses = new LinkedHashMap<>();
        for (String node : running()) {
            try {
                statuses.put(node, execute(node, List.of("status")));
            } catch (Exit.CommandFailure expected) {
                // It is stopping.
            }
        }
        return statuses;
    }

    /** Returns the first of {@link #running()}, or throws. */
    String firstRunning() {
        return running().stream()
                .findFirst()
                .orElseThrow(() -> Exit.NOT_READY.because(
                        "no node runs; start one with " + DevnetLocator.command("start", List.of("NODE"))));
    }

    /** Returns the address of a running node's block explorer, without a trailing slash; empty if it has none. */
    Optional<String> explorerOf(String name) {
        return Optional.ofNullable(processes.get(name))
                .filter(NodeProcess::isListening)
                .map(process -> process.listening().join().get("page"))
                .map(address -> address.toString().replaceFirst("/$", ""));
    }

    /** Returns the id of a node's process; empty unless it runs. */
    Optional<Long> processIdOf(String name) {
        return Optional.ofNullable(processes.get(name))
                .filter(process -> process.jvm().isAlive())
                .map(process -> process.jvm().process().pid());
    }

    /** Runs a CLI command on a node and returns its JSON result, also if its exit code reports a state. Throws its failure. */
    Map<?, ?> execute(String node, List<String> args) throws InterruptedException {
        return execute(node, args, List.of());
    }

    /** @param code stands for the content of the command's jars */
    Map<?, ?> execute(String node, List<String> args, List<ContractCode> code) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of("--json"));
        words.addAll(args);
        NodeSettings socket = sockets.computeIfAbsent(node, name -> DevnetLocator.settingsIn(directory.resolve(name)));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = ControlSocket.send(
                socket, Duration.ZERO, CallerFiles.in(directory).with(code), words, out, err);
        Map<?, ?> json = parse(out.toString()).orElse(Map.of("detail", err.toString(), "error", ""));
        if (json.containsKey("error")) {
            List<String> lines =
                    json.get("detail").toString().lines().map(String::strip).toList();
            throw Exit.values()[exit].because(
                    lines.stream().findFirst().orElse(""),
                    lines.stream().skip(1).toList());
        }
        return json;
    }

    private static Optional<Map<?, ?>> parse(String text) {
        try {
            return JsonText.valueOf(JsonText.parse(text)) instanceof Map<?, ?> json
                    ? Optional.of(json)
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** Stops all nodes at the same time. */
    @Override
    public void close() {
        List<NodeProcess> all;
        synchronized (this) {
            isClosed = true;
            all = List.copyOf(processes.values());
            processes.clear();
        }
        all.forEach(process -> process.jvm().requestStop());
        all.forEach(process -> process.jvm().stop(STOP_TIMEOUT));
    }
}
