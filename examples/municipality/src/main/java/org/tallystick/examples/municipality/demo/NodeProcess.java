package org.tallystick.examples.municipality.demo;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.examples.municipality.TownNode;

/** One node with its application in a process of its own, which ends with its standard input. */
public final class NodeProcess {
    /** Where libraries unpack their native code, which a killed process leaves behind. */
    static final String NATIVE = "native";

    private NodeProcess() {}

    /** The argument is the node's directory. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        try (Ledger running =
                TownNode.load(home).open(home, new SharedClock(home.getParent()).withZone(ZoneOffset.UTC))) {
            System.in.readAllBytes();
        }
    }

    /** Starts one, and returns what kills it without warning. */
    static Runnable start(Path home) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-Djava.io.tmpdir=" + Files.createDirectories(home.resolveSibling(NATIVE)),
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-cp",
                System.getProperty("java.class.path"),
                NodeProcess.class.getName(),
                home.toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(home + ".log")))
                .start();
        return () -> process.destroyForcibly().onExit().join();
    }
}
