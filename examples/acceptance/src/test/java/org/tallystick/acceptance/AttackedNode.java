package org.tallystick.acceptance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.server.RelayRoutes;
import org.tallystick.examples.municipality.demo.SharedClock;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.node.cluster.LocalCluster;

/** A node of the {@link AttackedCluster}, with trustee, relay and gateway. */
final class AttackedNode {
    private AttackedNode() {}

    /** Runs a node in a separate process. Arguments: directory, index and port. Prints its height for each input line. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        int index = Integer.parseInt(arguments[1]);
        LocalCluster cluster = LocalCluster.attach(directory);
        LedgerBuilder builder = cluster.builder(index).contract(new Poll());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Ledger node = equip(builder, cluster, index, new SharedClock(directory), Integer.parseInt(arguments[2]))
                .open()) {
            while (input.readLine() != null) {
                System.out.println(node.health().isRunning() ? node.head().height() : -1);
            }
        }
    }

    static LedgerBuilder equip(LedgerBuilder node, LocalCluster cluster, int index, InstantSource clock, int port) {
        Relay relay = new Relay(ledger -> ledger.account(cluster.accountKey("relay " + index)), List.of());
        return node.clock(clock.withZone(ZoneOffset.UTC))
                .service(new Trustee(
                        ledger -> ledger.account(cluster.governorKey(index)),
                        seedsOf(cluster, index),
                        Duration.ofMillis(50)))
                .service(relay)
                .service(HttpGateway.listen("127.0.0.1", port).routes(new RelayRoutes(relay)));
    }

    static Path seedsOf(LocalCluster cluster, int index) {
        return cluster.directory(index).resolve("seeds");
    }
}
