package org.tallystick.examples.documents;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.tallystick.contract.governance.Change;
import org.tallystick.model.Genesis;
import org.tallystick.node.cluster.LocalCluster;

/** Uses of {@code LocalCluster} that no test runs; it is here to be compiled. */
final class ClusterSnippets {
    private ClusterSnippets() {}

    static LocalCluster describe(Path directory) {
        LocalCluster cluster = LocalCluster.in(directory)
                .validators(4)
                .nonMembers(1)
                .names("assen", "breda", "cuijk", "delft", "ede")
                .genesis(Genesis.Builder::hybridNetwork)
                .create();
        return cluster;
    }

    static void change(LocalCluster cluster) {
        Clock nextWeek = Clock.offset(Clock.systemUTC(), Duration.ofDays(7));
        for (int index = 0; index < cluster.size(); index++) {
            cluster.start(index, node -> node.clock(nextWeek));
        }
    }

    static void decide(LocalCluster cluster) {
        cluster.decide(new Change.RemoveValidator(cluster.validator(3).key()));
    }

    static void kill(LocalCluster cluster) {
        cluster.spawn(3);
        cluster.awaitRunning(3);
        cluster.kill(3);
        cluster.spawn(3);
        cluster.awaitHeight(cluster.node(0).head().height(), 3);
    }
}
