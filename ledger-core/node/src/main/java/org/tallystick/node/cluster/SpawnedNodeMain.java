package org.tallystick.node.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.contract.Contract;

/** The program behind {@link LocalCluster#spawn(int)}: runs one node, and prints its progress until its standard input ends. */
final class SpawnedNodeMain {
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(20);

    private SpawnedNodeMain() {}

    /**
     * The command for a node with some contracts, in a JVM that is small and starts quickly.
     *
     * @throws IllegalArgumentException if the child could not make one of the contracts
     */
    static ChildJvm.Command command(Path nodeDirectory, List<Contract<?>> contracts) throws IOException {
        // Native libraries are unpacked into the temporary directory, and a killed process leaves them there.
        Path temporary = Files.createDirectories(nodeDirectory.resolve("tmp"));
        ChildJvm.Command command = ChildJvm.command(SpawnedNodeMain.class)
                .jvmOptions("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .jvmOptions("--enable-native-access=ALL-UNNAMED", "-Djava.io.tmpdir=" + temporary)
                .errorsTo(nodeDirectory.resolve("node.log"));
        for (Contract<?> contract : contracts) {
            command.arguments(constructorOf(contract.getClass()).getName());
        }
        return command;
    }

    private static Constructor<?> constructorOf(Class<?> contract) {
        try {
            return contract.getDeclaredConstructor();
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(
                    contract.getName() + " has no constructor without parameters; spawn a program of your own", e);
        }
    }

    /** The arguments are the cluster's directory, the node's index, and the class names of the contracts. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        LedgerBuilder builder = LocalCluster.attach(Path.of(arguments[0])).builder(Integer.parseInt(arguments[1]));
        for (String className : List.of(arguments).subList(2, arguments.length)) {
            Constructor<?> constructor = constructorOf(Class.forName(className));
            constructor.setAccessible(true);
            builder.contract((Contract<?>) constructor.newInstance());
        }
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
