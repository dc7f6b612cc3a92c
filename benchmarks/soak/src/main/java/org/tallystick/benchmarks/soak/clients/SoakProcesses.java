package org.tallystick.benchmarks.soak.clients;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;

/** The processes of the nodes, and that of the killed clients, which has the index {@link #CLIENTS}. Thread-safe. */
final class SoakProcesses implements AutoCloseable {
    static final int CLIENTS = SoakNetwork.NODES;

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(3);
    private static final String DONE = "done";

    private final SoakNetwork network;
    private final LocalCluster cluster;
    private final PeerLinks links;
    private final Map<Integer, ChildJvm> children = new ConcurrentHashMap<>();

    /** A paused process cannot notice that its parent has ended. */
    private final Thread shutdownHook = new Thread(this::killAll, "kill-children");

    /** What a process is told to do. */
    enum ProcessCommand {
        PING,
        START,
        ADVANCE_CLOCK,
        CORRECT_CLOCK,
        BLOCK_CALLBACKS,
        FINISH,
        REPORT
    }

    SoakProcesses(SoakNetwork network, LocalCluster cluster, PeerLinks links) {
        this.network = network;
        this.cluster = cluster;
        this.links = links;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /** Runs in a child: handles commands until the standard input ends. */
    static void serve(Consumer<ProcessCommand> handler) {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> {
                    handler.accept(ProcessCommand.valueOf(line));
                    System.out.println(DONE);
                });
    }

    /** Starts a process, without its workloads. */
    void spawn(int index) {
        ChildJvm.Command command = ChildJvm.command(index == CLIENTS ? KilledClientsMain.class : ClientsNodeMain.class)
                .jvmOptions(
                        "-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED")
                .errorsTo(network.directory().resolve(nameOf(index) + ".log"));
        children.put(
                index,
                index == CLIENTS
                        ? command.arguments(network.arguments()).start()
                        : cluster.spawn(
                                index, command.arguments(links.portsOf(index)).arguments(network.arguments())));
    }

    private static String nameOf(int index) {
        return index == CLIENTS ? "clients" : "node-" + index;
    }

    /** Sends a command to processes at the same time, and waits for all of them. */
    void tell(ProcessCommand command, List<Integer> indexes) {
        indexes.stream()
                .map(index -> CompletableFuture.runAsync(
                                () -> ask(index, command), task -> new Thread(task, "ask").start())
                        .orTimeout(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .exceptionally(failure -> {
                            throw new IllegalStateException(
                                    nameOf(index) + " has failed at " + command + ": " + failure, failure);
                        }))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void ask(int index, ProcessCommand command) {
        try {
            String response = children.get(index).ask(command.name());
            if (!response.equals(DONE)) {
                throw new IOException("unexpected output: " + response);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGKILL. Throws if the process has ended by itself, which a restart would hide. */
    void kill(int index) {
        ChildJvm child = children.get(index);
        if (!child.isAlive()) {
            throw new IllegalStateException(nameOf(index) + " has exited: " + child.lastError());
        }
        child.kill();
    }

    /** Sends a signal, such as {@code STOP}. */
    void signal(int index, String name) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + children.get(index).process().pid();
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new IOException(command + " has failed for " + nameOf(index));
        }
    }

    private void killAll() {
        children.values().forEach(ChildJvm::kill);
    }

    @Override
    public void close() {
        killAll();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}
