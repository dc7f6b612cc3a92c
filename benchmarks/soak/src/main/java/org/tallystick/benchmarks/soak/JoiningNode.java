package org.tallystick.benchmarks.soak;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.node.cluster.LocalCluster;

/** A node process that syncs from scratch and prints its progress. */
final class JoiningNode {
    private static final long SNAPSHOT_ABOVE = 1_000;

    private JoiningNode() {}

    /** Arguments: the cluster directory, the node index, and whether to fetch all blocks. */
    public static void main(String[] args) throws InterruptedException {
        LocalCluster cluster = LocalCluster.attach(Path.of(args[0]));
        Ledger node = SoakLedger.node(cluster, Integer.parseInt(args[1]))
                .snapshotSyncAbove(Boolean.parseBoolean(args[2]) ? Long.MAX_VALUE : SNAPSHOT_ABOVE)
                .open();
        String last = "";
        while (node.health().state() != Health.State.CLOSED) {
            Health health = node.health();
            Map<String, String> details =
                    health.reason().map(Health.Finding::details).orElse(Map.of());
            String phase = details.containsKey("snapshot")
                    ? "fetching the state after block " + details.get("snapshot") + ", "
                            + Integer.parseInt(details.get("percent")) / 20 * 20 + " %"
                    : health.state().name();
            if (!phase.equals(last)) {
                System.out.println(phase);
                last = phase;
            }
            System.out.println("HEIGHT " + node.head().height());
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }
}
