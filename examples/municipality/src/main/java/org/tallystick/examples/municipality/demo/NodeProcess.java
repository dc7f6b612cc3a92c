package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import org.tallystick.api.Ledger;
import org.tallystick.examples.municipality.TownNode;
import org.tallystick.node.cluster.ChildJvm;

/** One node with its application in a process of its own, which ends with its standard input. */
public final class NodeProcess {
    /** Where libraries unpack their native code, which a killed process leaves behind. */
    static final String NATIVE = "native";

    private NodeProcess() {}

    /** The arguments are the town's directory, the node's index, and the directory in which the node is at home now. */
    public static void main(String[] arguments) throws IOException {
        System.setOut(System.err); // only that goes to the log
        Clock clock = new SharedClock(Path.of(arguments[0])).withZone(ZoneOffset.UTC);
        Path home = Path.of(arguments[2]);
        try (Ledger running = TownNode.load(home).builder(home, clock).open()) {
            System.in.readAllBytes();
        }
    }

    /** The command for the node in a directory, with the options of this JVM. */
    static ChildJvm.Command command(Path home) {
        return ChildJvm.command(NodeProcess.class)
                .jvmOptions(ManagementFactory.getRuntimeMXBean().getInputArguments())
                .jvmOptions("-Djava.io.tmpdir=" + home.resolveSibling(NATIVE))
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=info")
                .arguments(home)
                .errorsTo(Path.of(home + ".log"))
                .endsWithItsInput();
    }
}
