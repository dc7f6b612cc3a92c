package org.tallystick.benchmarks.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.benchmarks.Bench;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.benchmarks.cluster.host.HostSession;
import org.tallystick.benchmarks.cluster.host.ProgramJars;
import org.tallystick.benchmarks.cluster.node.Placement;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Runs the whole cluster command on another machine, for {@code --load-on}. Its progress comes back on standard error. Standard
 * output has the summary, a line {@value #RESULT_FOLLOWS}, and the JSON.
 */
final class HostedLoad {
    private static final String RESULT_FOLLOWS = "-- result --";
    private static final String HOSTS_FILE = "hosts";
    private static final String RESULT_FILE = "result.json";
    private static final Set<String> NOT_HANDED_ON = Set.of("--load-on", "--hosts", "--json");

    private HostedLoad() {}

    /** Runs the command as it was parsed here, and returns its exit status. */
    static int run(String command, ParseResult parsed, ClusterOptions options, PrintWriter out)
            throws IOException, InterruptedException {
        try (HostSession session = HostSession.open(command, ProgramJars.ofThisJvm(), Redirect.INHERIT)) {
            List<String> words = new ArrayList<>(List.of("-Xmx512m", "-XX:+UseSerialGC"));
            words.add("--enable-native-access=ALL-UNNAMED");
            words.add("-Dtallystick.node.flags=" + System.getProperty("tallystick.node.flags", ""));
            words.addAll(List.of("-cp", session.classPath(), HostedLoad.class.getName()));
            words.addAll(List.of("cluster", "--json=" + RESULT_FILE));
            words.addAll(handedOn(parsed));
            if (options.placement() instanceof Placement.OnHosts placement) {
                String lines = placement.hosts().stream().map(Host::line).collect(Collectors.joining("\n"));
                session.upload(HOSTS_FILE, lines.getBytes(StandardCharsets.UTF_8));
                words.add("--hosts=" + HOSTS_FILE);
            }
            try (HostSession.Program load = session.startJava(words)) {
                return collect(load.process(), options.json(), out);
            }
        }
    }

    /** The options that were given, but for those that name something of this machine. */
    static List<String> handedOn(ParseResult parsed) {
        List<String> words = new ArrayList<>();
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            String name = option.longestName();
            if (NOT_HANDED_ON.contains(name)) {
                continue;
            }
            if (option.arity().max() == 0) {
                words.add(name);
            } else {
                option.originalStringValues().forEach(value -> words.add(name + "=" + value));
            }
        }
        return words;
    }

    private static int collect(Process load, Optional<Path> json, PrintWriter out)
            throws IOException, InterruptedException {
        String output = new String(load.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String[] parts = output.split(RESULT_FOLLOWS + "\n", 2);
        parts[0].lines().forEach(out::println);
        int status = load.waitFor();
        if (parts.length < 2 || status > ExitStatus.FAILED) {
            throw new IOException("the load has ended with status " + status + " and no result; see above");
        }
        if (json.isPresent()) {
            Files.writeString(json.get(), parts[1]);
        }
        return status;
    }

    /** The program on the other machine. It stops the cluster when its input ends. */
    public static void main(String[] words) throws IOException {
        Thread watcher = new Thread(HostedLoad::exitWithInput, "watch-input");
        watcher.setDaemon(true);
        watcher.start();
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        int status = Bench.execute(out, new PrintWriter(System.err, true, StandardCharsets.UTF_8), words);
        if (Files.exists(Path.of(RESULT_FILE))) {
            out.print(RESULT_FOLLOWS + "\n" + Files.readString(Path.of(RESULT_FILE)));
        }
        out.flush();
        System.exit(status);
    }

    private static void exitWithInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("the link to the command has broken: " + e);
        }
        System.exit(ExitStatus.CANNOT_RUN);
    }
}
