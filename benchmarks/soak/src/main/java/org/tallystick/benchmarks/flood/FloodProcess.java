package org.tallystick.benchmarks.flood;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.benchmarks.fixture.ProcessUsage;

/** A handle to a running {@link FloodProgram}. Not thread-safe. */
final class FloodProcess implements AutoCloseable {
    /** The attackers' cumulative traffic and CPU time. */
    record Totals(long ofPeers, long ofClients, long bannedKeys, Duration cpu) {
        static final Totals NONE = new Totals(0, 0, 0, Duration.ZERO);

        /** Returns these totals plus the increase from {@code from} to {@code to}. */
        Totals plus(Totals from, Totals to) {
            return new Totals(
                    ofPeers + to.ofPeers - from.ofPeers,
                    ofClients + to.ofClients - from.ofClients,
                    bannedKeys + to.bannedKeys - from.bannedKeys,
                    cpu.plus(to.cpu).minus(from.cpu));
        }

        /**
         * Whether the flood was strong enough for the requested counts. Peers must have sent half of theirs. HTTP clients wait
         * for each response, so the gateway throttles them.
         */
        boolean isFloodOf(double peerTarget, double clientTarget) {
            return ofPeers >= peerTarget / 2 && (ofClients > 0 || clientTarget == 0);
        }
    }

    private final Process process;
    private final Writer commands;
    private final BufferedReader responses;

    FloodProcess(Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                "-cp",
                System.getProperty("java.class.path"),
                FloodProgram.class.getName()));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        commands = process.outputWriter(StandardCharsets.UTF_8);
        responses = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Switches the flood on or off. */
    Totals set(boolean isOn) throws IOException {
        commands.write(isOn ? "on\n" : "off\n");
        commands.flush();
        String response = responses.readLine();
        if (response == null) {
            throw new IOException("the attacker process exited");
        }
        long[] counts =
                Stream.of(response.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        return new Totals(counts[0], counts[1], counts[2], ProcessUsage.cpu(process.toHandle()));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
