package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;

/** Three validators on sockets. Two are behind NAT: they dial the third, and cannot be dialled. Every block needs all three. */
@Timeout(300)
class NatTopologyIT {
    private static final int VALIDATORS = 3;
    private static final int PUBLIC = 0;

    @Test
    void theLedgerStartsAndSurvivesARestartOfEachValidatorAndOfAll(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster =
                TokenLedger.in(directory).validators(VALIDATORS).create()) {
            IntStream.range(0, VALIDATORS).forEach(i -> start(cluster, i));
            assertFinalizesCalls(cluster);

            for (int i = 0; i < VALIDATORS; i++) {
                start(cluster, i);
                assertFinalizesCalls(cluster);
            }

            cluster.stopAll();
            IntStream.range(0, VALIDATORS).forEach(i -> start(cluster, i));
            assertFinalizesCalls(cluster);
        }
    }

    /** A node behind NAT advertises a port on which nothing listens. */
    private static void start(LocalCluster cluster, int index) {
        NettyTransport transport = index == PUBLIC
                ? NettyTransport.listen(cluster.address(PUBLIC))
                : NettyTransport.listen("127.0.0.1", 0)
                        .announce("127.0.0.1", cluster.address(index).getPort())
                        .bootstrap(List.of(cluster.address(PUBLIC)));
        cluster.start(index, node -> node.transport(transport));
    }

    private static void assertFinalizesCalls(LocalCluster cluster) throws Exception {
        cluster.awaitRunning();
        for (int i = 0; i < VALIDATORS; i++) {
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(i)));
            assertThat(cluster.node(i).operations().peers()).hasSize(i == PUBLIC ? 2 : 1);
        }
    }
}
