package org.tallystick.examples.upgrade;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.tallystick.codec.JsonText;
import org.tallystick.fixtures.Jars;
import org.tallystick.fixtures.Programs;

/** Four standalone nodes and their {@linkplain Office offices}. Each is a process with a version of its own. */
final class MixedNetwork implements AutoCloseable {
    static final List<String> NODES = List.of("assen", "breda", "cuijk", "delft");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Path directory;
    private final Map<String, Installation> installed = new HashMap<>();
    private final Map<String, Process> processes = new HashMap<>();
    private final List<String> offices = new ArrayList<>();
    private final List<URI> gateways = new ArrayList<>();
    private String chainId;

    MixedNetwork(Path directory) {
        this.directory = directory;
    }

    /** Creates the nodes' directories with one version, and starts the nodes. */
    void create(Installation version, String options, String settings) throws Exception {
        List<String> addresses = new Random()
                .ints(1_000, 10_000, 20_000) // below the ports that the system hands out
                .distinct()
                .filter(MixedNetwork::isFree)
                .limit(2L * NODES.size())
                .mapToObj(port -> "127.0.0.1:" + port)
                .toList();
        for (int i = 0; i < NODES.size(); i++) {
            installed.put(NODES.get(i), version);
            run(NODES.get(i), "init " + NODES.get(i) + " --listen " + addresses.get(i));
            gateways.add(URI.create("http://" + addresses.get(NODES.size() + i)));
        }
        Files.write(directory.resolve("invoices.jar"), Jars.of(Invoices.class));
        String cards = String.join("/card.json ", NODES) + "/card.json";
        chainId = field("id", NODES.get(0), "create towns " + cards + " --jar invoices.jar " + options);
        for (int i = 0; i < NODES.size(); i++) {
            String node = NODES.get(i);
            run(node, "join genesis.json " + chainId);
            String own = "\ngateway.listen=" + gateways.get(i).getAuthority() + "\n" + settings;
            Files.writeString(directory.resolve(node).resolve("tallystick.properties"), own, CREATE, APPEND);
            start(node, version, "run");
        }
        for (String node : NODES) {
            awaitOutput(node, "status --wait", "");
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return probe.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    String chainId() {
        return chainId;
    }

    URI gateway(String node) {
        return gateways.get(NODES.indexOf(node));
    }

    /** Runs a command with the CLI that is installed at a node. It must succeed. */
    String run(String node, String command) throws IOException, InterruptedException {
        return Programs.standardOutput(cli(node, command));
    }

    /** Returns the JSON result of a command. */
    Object json(String node, String command) throws Exception {
        return JsonText.valueOf(JsonText.parse(run(node, command + " --json")));
    }

    String field(String name, String node, String command) throws Exception {
        return String.valueOf(((Map<?, ?>) json(node, command)).get(name));
    }

    /** Repeats a command until it succeeds and prints a text. */
    void awaitOutput(String node, String command, String text) {
        await().atMost(PATIENCE)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(run(node, command)).contains(text));
    }

    private ProcessBuilder cli(String node, String command) {
        return installed
                .get(node)
                .cli(List.of(("-d " + node + " " + command).strip().split(" +")))
                .directory(directory.toFile());
    }

    void start(String node, Installation version, String command) throws IOException {
        installed.put(node, version);
        launch(node, cli(node, command));
    }

    void stop(String node) throws InterruptedException {
        processes.get(node).destroy();
        awaitExit(node);
    }

    /** @param firstNode the node whose gateway the office prefers */
    void openOffice(String office, Installation version, String owner, String firstNode) throws IOException {
        List<String> args = new ArrayList<>(List.of(office, chainId, owner));
        for (int i = 0; i < NODES.size(); i++) {
            args.add(gateways.get((NODES.indexOf(firstNode) + i) % NODES.size()).toString());
        }
        launch(office, version.application(Office.class, args).directory(directory.toFile()));
        offices.add(office);
    }

    /** Lets an office finish its round. */
    void closeOffice(String office) throws IOException, InterruptedException {
        offices.remove(office);
        if (processes.get(office).isAlive()) {
            processes.get(office).getOutputStream().write('\n');
            processes.get(office).getOutputStream().flush();
        }
        awaitExit(office);
    }

    int rounds(String office) throws IOException {
        return printed(office, "round ").size();
    }

    /** Returns the lines of an office that start with a text. */
    List<String> printed(String office, String start) throws IOException {
        return Files.readAllLines(directory.resolve(office + ".out")).stream()
                .filter(line -> line.startsWith(start))
                .toList();
    }

    /** Waits until each open office has completed more rounds. */
    void awaitRounds(int count) throws IOException {
        Map<String, Integer> targets = new HashMap<>();
        for (String office : offices) {
            targets.put(office, rounds(office) + count);
        }
        for (String office : offices) {
            Process process = processes.get(office);
            await().atMost(PATIENCE).until(() -> rounds(office) >= targets.get(office) || !process.isAlive());
            assertThat(process.isAlive()).as(errors(office)).isTrue();
        }
    }

    String errors(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".err"));
    }

    private void launch(String name, ProcessBuilder command) throws IOException {
        command.redirectOutput(ProcessBuilder.Redirect.appendTo(
                directory.resolve(name + ".out").toFile()));
        command.redirectError(ProcessBuilder.Redirect.appendTo(
                directory.resolve(name + ".err").toFile()));
        processes.put(name, command.start());
    }

    private void awaitExit(String name) throws InterruptedException {
        Process process = processes.get(name);
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue())
                .as("the exit code of %s; see %s", name, directory.resolve(name + ".err"))
                .isZero();
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
