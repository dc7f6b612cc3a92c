package org.tallystick.node.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;

/** The main class for {@link LocalCluster#spawn(int)}: runs one node and prints its progress until EOF on standard input. */
final class SpawnedNodeMain {
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(20);

    private SpawnedNodeMain() {}

    /** Returns the command that runs a node in a small, fast-starting JVM. */
    static ChildJvm.Command command(Path nodeDirectory) throws IOException {
        // Native libraries are unpacked into the temporary directory, and a killed process leaves them there.
        Path temporary = Files.createDirectories(nodeDirectory.resolve("tmp"));
        return ChildJvm.command(SpawnedNodeMain.class)
                .jvmOptions("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .jvmOptions("--enable-native-access=ALL-UNNAMED", "-Djava.io.tmpdir=" + temporary)
                .errorsTo(nodeDirectory.resolve("node.log"));
    }

    /** Takes the cluster directory and the node index as arguments. Contract code is loaded from the ledger. */
    public static void main(String[] arguments) throws IOException {
        LedgerBuilder builder = LocalCluster.attach(Path.of(arguments[0])).builder(Integer.parseInt(arguments[1]));
        try (Ledger ledger = builder.open()) {
            Thread reporter = new Thread(() -> reportChanges(ledger), "progress-reporter");
            reporter.setDaemon(true);
            reporter.start();
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void reportChanges(Ledger ledger) {
        NodeProgress reported = NodeProgress.STARTING;
        while (true) {
            NodeProgress progress = NodeProgress.of(ledger);
            if (!progress.equals(reported)) {
                System.out.println(progress.toLine());
                reported = progress;
            }
            LockSupport.parkNanos(REPORT_INTERVAL.toNanos());
        }
    }
}
