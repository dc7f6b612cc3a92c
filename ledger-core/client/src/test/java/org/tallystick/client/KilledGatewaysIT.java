package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.ChainCursor;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;

/** Four validators, of which the one that the clients use is a process that is killed under load. */
class KilledGatewaysIT {
    private static final int CALLS = 1_000;

    /** Runs a node with a gateway on the given port, until its standard input closes. */
    public static final class GatewayNodeMain {
        public static void main(String[] arguments) throws IOException {
            try (LocalCluster cluster = LocalCluster.attach(Path.of(arguments[0]))) {
                int port = Integer.parseInt(Files.readString(Path.of(arguments[0], "port")));
                HttpGateway gateway = HttpGateway.listen("127.0.0.1", port);
                cluster.start(Integer.parseInt(arguments[1]), node -> node.service(gateway));
                System.in.readAllBytes();
            }
        }
    }

    @Test
    @Timeout(400)
    void everyCallOfTwoClientsIsExecutedAndDeliveredExactlyOnce(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster =
                LocalCluster.in(directory).contract(new Grants()).create()) {
            int port = cluster.reservePort();
            Files.writeString(directory.resolve("port"), Integer.toString(port));
            cluster.spawn(0, ChildJvm.command(GatewayNodeMain.class));
            HttpGateway survivor = HttpGateway.listen("127.0.0.1", 0);
            cluster.start(1, node -> node.service(survivor));
            cluster.start(2);
            cluster.start(3);
            cluster.awaitRunning(1, 2, 3);
            cluster.node(1)
                    .account(cluster.governorKey(1))
                    .call(new MembersContract.AdmitAccount(cluster.name(1), Town.id(Town.FAMILY)))
                    .join();
            RemoteLedger.Builder builder = RemoteLedger.builder(cluster.node(1).chainId())
                    .gateways("http://127.0.0.1:" + port)
                    .signIn(cluster.governorKey(0));
            builder.timeout(Duration.ofMinutes(2)).connect().close(); // waits for the process
            builder.gateways(List.of(survivor.uri())).timeout(Duration.ofMinutes(1));

            try (RemoteLedger one = builder.connect();
                    RemoteLedger other = builder.connect()) {
                Queue<Long> delivered = new ConcurrentLinkedQueue<>();
                one.subscribe(
                        Grants.Given.class,
                        ChainCursor.START,
                        event -> delivered.add(Long.valueOf(event.event().note())));
                List<CompletableFuture<CallOutcome<Long>>> calls =
                        new ArrayList<>(RemoteFixture.callInParallel(one, 0, CALLS));
                calls.addAll(RemoteFixture.callInParallel(other, CALLS, 2 * CALLS));
                calls.get(CALLS / 4).join();
                cluster.kill(0);

                assertThat(RemoteFixture.resultsOf(calls)).isEqualTo(RemoteFixture.range(0, 2 * CALLS));
                assertThat(one.query(new Grants.Find(CALLS - 1)).join()).isPresent();
                cluster.awaitSameHead(1, 2, 3);
                List<Long> executed = RemoteFixture.executed(cluster.node(1));
                assertThat(executed.stream().sorted()).isEqualTo(RemoteFixture.range(0, 2 * CALLS));
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> delivered.size() >= executed.size());
                assertThat(delivered).containsExactlyElementsOf(executed);
            }
        }
    }
}
