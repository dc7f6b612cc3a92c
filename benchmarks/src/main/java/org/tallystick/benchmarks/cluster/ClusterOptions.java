package org.tallystick.benchmarks.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.benchmarks.cluster.node.ClusterEngine;
import org.tallystick.benchmarks.cluster.node.OpenNetwork;
import org.tallystick.benchmarks.cluster.node.Placement;
import org.tallystick.benchmarks.cluster.workload.WorkloadSpec;
import org.tallystick.crypto.SignatureProvider;

/**
 * What the person at the command line asked for.
 *
 * @param engine the consensus engine
 * @param open whether the network has fees, and validators that stake elects
 * @param nodes how many nodes, from 1 to 31
 * @param clients clients of the closed loop; 0 with an open loop
 * @param rate requests a second of the open loop; 0 with a closed loop
 * @param loads parts of the closed loop's throughput that are offered after it, in open loops one after another
 * @param workload what the clients call and ask
 * @param accounts accounts that sign the writes, at least 2 and at least as many as clients
 * @param warmup load that is not counted
 * @param duration load that is counted
 * @param idle time without load in which the nodes' processor time is counted; zero for none
 * @param crypto who checks signatures
 * @param chaos whether nodes are killed while the load is counted
 * @param seed where the choices of the chaos come from
 * @param data where the cluster lives; empty for a temporary directory that is removed at the end
 * @param json where the result is written
 * @param keep whether the cluster goes on after the check, until Ctrl-C
 * @param placement where the nodes run
 * @param terminal whether progress can be drawn in place
 */
record ClusterOptions(
        ClusterEngine engine,
        boolean open,
        int nodes,
        int clients,
        double rate,
        List<Double> loads,
        WorkloadSpec workload,
        int accounts,
        Duration warmup,
        Duration duration,
        Duration idle,
        SignatureProvider crypto,
        boolean chaos,
        long seed,
        Optional<Path> data,
        Optional<Path> json,
        boolean keep,
        Placement placement,
        boolean terminal) {
    /** Checks the bounds; a message is for the person at the command line. */
    ClusterOptions {
        require(nodes >= 1 && nodes <= 31, "--nodes must be from 1 to 31");
        require(clients >= 0 && clients <= 10_000, "--clients must be from 1 to 10000");
        require(rate >= 0 && rate <= 100_000, "--rate must be above 0 and at most 100000");
        require((clients == 0) != (rate == 0), "give either --clients or --rate");
        loads = List.copyOf(loads);
        require(loads.stream().allMatch(load -> load > 0 && load <= 10), "--loads must be above 0 and at most 10 each");
        require(loads.isEmpty() || (clients > 0 && !chaos), "--loads goes with --clients and without --chaos");
        require(accounts >= 2 && accounts <= 100_000, "--accounts must be from 2 to 100000");
        require(!open || engine == ClusterEngine.BFT, "--network open needs the engine bft");
        require(!open || accounts <= OpenNetwork.MAX_ACCOUNTS, "--network open takes at most 5000 accounts");
        require(accounts >= clients, "--accounts must be at least --clients");
        require(!warmup.isNegative() && warmup.toHours() < 24, "--warmup must be from 0s to 24h");
        require(
                !duration.isNegative() && !duration.isZero() && duration.toHours() < 240,
                "--duration must be positive");
        require(!idle.isNegative() && idle.toHours() < 24, "--idle must be from 0s to 24h");
        require(!chaos || workload.reads() < 1, "--chaos needs some writes, so --reads below 1");
        require(!chaos || nodes >= 4, "--chaos needs at least 4 nodes, as fewer cannot do without one");
        require(
                placement instanceof Placement.Loopback || (data.isEmpty() && !keep),
                "--hosts and --delay go without --data and --keep");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
