package org.tallystick.benchmarks.soak;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.tallystick.fixtures.Grants;
import org.tallystick.model.Genesis;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.storage.attachments.FileAttachmentStore;

/** A handle to a {@link CustodianProgram} process that can receive commands, be killed and be restarted. */
final class CustodianProcess {
    static final String MARK = "MARKED-PLAIN-TEXT";

    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

    final int number;
    final Path home;
    private final LocalCluster cluster;
    private volatile ChildJvm child;
    private volatile Optional<String> declaredLoss = Optional.empty();

    CustodianProcess(LocalCluster cluster, int number) {
        this.cluster = cluster;
        this.number = number;
        this.home = cluster.directory(number);
    }

    /** Creates the custodians' network. Nodes 0 to 3 validate; node 4 is admitted to replace node 3. */
    static LocalCluster createCluster(Path directory) {
        return LocalCluster.in(directory)
                .network("erasure")
                .observers(1)
                .names("node0", "node1", "node2", "node3", "node4")
                .governors("council")
                .genesis(Genesis.Builder::closedNetwork)
                .contract(new Grants())
                .create();
    }

    AttachmentStore store() {
        return FileAttachmentStore.at(home.resolve("attachments"));
    }

    KeyVault vault() {
        return cluster.vault(number);
    }

    void start() {
        ChildJvm.Command command = ChildJvm.command(CustodianProgram.class)
                .jvmOptions("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=info")
                .errorsTo(home.resolve("log"));
        declaredLoss.ifPresent(command::arguments);
        child = cluster.spawn(number, command);
    }

    /** Declares a loss for all later starts, like a persistent setting. */
    void declareLoss(String code) {
        declaredLoss = Optional.of(code);
    }

    void kill() {
        cluster.kill(number);
    }

    /** Retries a command until it succeeds, even across process kills and restarts, and returns its result. */
    String request(String command) throws InterruptedException {
        long startTime = System.nanoTime();
        String response = requestOnce(command);
        while (!response.startsWith(CustodianProgram.SUCCESS)) {
            if (System.nanoTime() - startTime > RESPONSE_TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        "node " + number + " cannot " + command.split(" ")[0] + ": " + response);
            }
            TimeUnit.NANOSECONDS.sleep(RETRY_INTERVAL.toNanos());
            response = requestOnce(command);
        }
        return response.substring(CustodianProgram.SUCCESS.length());
    }

    private String requestOnce(String command) {
        try {
            return child.ask(command);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
