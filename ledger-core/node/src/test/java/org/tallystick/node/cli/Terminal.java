package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonText;

/** Types commands in a directory. Nodes are processes of their own. */
@Timeout(400)
abstract class Terminal {
    @TempDir
    Path directory;

    final Map<String, String> environment = new HashMap<>(Map.of("TALLYSTICK_PROJECTION", "false"));
    private final Map<String, Process> nodes = new HashMap<>();

    record Typed(Exit exit, String out, String err) {}

    Typed type(String node, String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new Tallystick(CallerFiles.in(directory), environment, out, err, Optional.empty())
                .execute(("-d " + node + " " + command).split(" "));
        return new Typed(
                Exit.values()[code], out.toString().strip(), err.toString().strip());
    }

    String ok(String node, String command) {
        Typed typed = type(node, command);
        assertThat(typed.exit()).as("%s: %s", command, typed).isEqualTo(Exit.OK);
        return typed.out();
    }

    String member(String name, String node, String command) throws MalformedException {
        return JsonText.parse(ok(node, command + " --json")).members().get(name).text();
    }

    void until(String node, String command, String text) {
        await().atMost(Duration.ofSeconds(90))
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

    ProcessBuilder java(String classPath, Class<?> main, String... words) {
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

    Process start(String node, ProcessBuilder command) throws IOException {
        nodes.put(node, command.start());
        return nodes.get(node);
    }

    void start(String node) throws IOException {
        start(node, java(System.getProperty("java.class.path"), Tallystick.class, "run", "-d", node));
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

    /** Compiles a counter that adds its version, and puts its jar into the contracts of nodes. */
    void install(int version, String without, String... into) throws IOException {
        String code = """
            import org.tallystick.contract.*;
            public class Counter# extends RecordContract {
                public record Add(long times) implements Call<Long> {}
                public record Total() implements Query<Long> {}
                private final StateValue<Long> total = value("total", Long.class);
                public Counter#() {
                    super("counter", #);
                    call(Add.class, (add, state) -> {
                        total.set(state, total.get(state).orElse(0L) + Step#.of(add.times()));
                        return total.get(state).get();
                    });
                    query(Total.class, (ask, state) -> total.get(state).orElse(0L));
                }
            }
            class Step# { static long of(long times) { return # * times; } }
            """.replace("#", "" + version);
        install("Counter" + version, code, without, into);
    }

    /** Compiles a class, and puts its jar, without one class if that is named, into the contracts of nodes. */
    void install(String name, String code, String without, String... into) throws IOException {
        Path classes = Files.createTempDirectory(directory, "classes");
        Path source = Files.writeString(classes.resolve(name + ".java"), code);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        Files.deleteIfExists(classes.resolve(without + ".class"));
        for (String node : into) {
            java.util.spi.ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(
                            System.out,
                            System.err,
                            "cf",
                            directory
                                    .resolve(node + "/contracts/" + name + ".jar")
                                    .toString(),
                            "-C",
                            classes.toString(),
                            ".");
        }
    }

    /** Founds a ledger; gives the rest of the command with which a node joins it. */
    String found(boolean withCounter, String... names) throws Exception {
        StringJoiner peers = new StringJoiner(",");
        for (String name : names) {
            String address = freeAddress();
            peers.add(address);
            ok(name, "init " + name + " --listen " + address);
        }
        if (withCounter) {
            install(1, "", names);
        }
        String join = "join genesis.json "
                + member("id", names[0], "found towns " + String.join("/card.json ", names) + "/card.json")
                + " --peers " + peers;
        Stream.of(names).forEach(name -> assertThat(ok(name, join)).contains("Your card is in it"));
        return join;
    }
}
