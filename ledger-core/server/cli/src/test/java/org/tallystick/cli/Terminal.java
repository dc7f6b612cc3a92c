package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;

/** Types commands in a directory. Nodes are processes of their own. */
@Timeout(400)
public abstract class Terminal {
    @TempDir
    public Path directory;

    final Map<String, String> environment = new HashMap<>(Map.of("TALLYSTICK_PROJECTION", "false"));
    private final Map<String, Process> nodes = new HashMap<>();

    public record Typed(Exit exit, String out, String err) {}

    public Typed type(String node, String command) {
        return typeWords(("-d " + node + " " + command).split(" "));
    }

    public Typed typeWords(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), environment, out, err, Optional.empty()).execute(words);
        return new Typed(Exit.values()[code], withUnixLineEnds(out), withUnixLineEnds(err));
    }

    public String ok(String node, String command) {
        Typed typed = type(node, command);
        assertThat(typed.exit()).as("%s: %s", command, typed).isEqualTo(Exit.OK);
        return typed.out();
    }

    public String member(String name, String node, String command) throws MalformedException {
        return JsonText.parse(ok(node, command + " --json")).members().get(name).text();
    }

    void until(String node, String command, String text) {
        await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(type(node, command).out()).contains(text));
    }

    /** A port below those that the system hands out, so that it stays free. */
    static String freeAddress() {
        return "127.0.0.1:"
                + new Random()
                        .ints(1_000, 10_000, 20_000)
                        .filter(port -> {
                            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                                return true;
                            } catch (IOException e) {
                                return false;
                            }
                        })
                        .findFirst()
                        .orElseThrow();
    }

    public ProcessBuilder java(String classPath, Class<?> main, String... words) {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                main.getName());
        command.command().addAll(List.of(words));
        command.environment().putAll(environment);
        return command.directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(new File("target/nodes.log")));
    }

    public Process start(String node, ProcessBuilder command) throws IOException {
        nodes.put(node, command.start());
        return nodes.get(node);
    }

    Process start(String node) throws IOException {
        return start(node, java(System.getProperty("java.class.path"), TallystickCli.class, "run", "-d", node));
    }

    void stop(String node) throws InterruptedException {
        nodes.get(node).destroy();
        nodes.get(node).waitFor();
    }

    @AfterEach
    void killNodes() throws InterruptedException {
        for (Process node : nodes.values()) {
            node.destroyForcibly().waitFor();
        }
    }

    /** Creates a network, and returns the arguments with which a node joins it. */
    String createNetwork(boolean withCounter, String... names) throws Exception {
        StringJoiner peers = new StringJoiner(",");
        for (String name : names) {
            String address = freeAddress();
            peers.add(address);
            ok(name, "init " + name + " --listen " + address);
        }
        if (withCounter) {
            Jars.build(directory.resolve("counter.jar"), Jars.counter(1));
        }
        String cards = String.join("/card.json ", names) + "/card.json";
        String join = "join genesis.json "
                + member("id", names[0], "create towns " + cards + (withCounter ? " --jar counter.jar" : ""))
                + " --peers " + peers;
        Stream.of(names).forEach(name -> assertThat(ok(name, join)).contains("Your card is in it"));
        return join;
    }

    private static String withUnixLineEnds(StringWriter output) {
        return output.toString().replace(System.lineSeparator(), "\n").strip();
    }
}
