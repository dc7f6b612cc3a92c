package org.tallystick.examples.embedded;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.p2p.TransportLimits;

/** Any node may connect to a hybrid network, but peer slots are limited. */
@Timeout(300)
class PeerSlotsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int VALIDATOR = 0;
    private static final int OBSERVER = 1;
    private static final int UNKNOWN_PEER = 2;

    @Test
    void unknownPeersDoNotLockOutAMembersNode(@TempDir Path directory) {
        try (LocalCluster cluster = TokenLedger.in(directory)
                .validators(1)
                .observers(1)
                .nonMembers(1)
                .genesis(Genesis.Builder::hybridNetwork)
                .create()) {
            NettyTransport onePlace =
                    NettyTransport.listen(cluster.address(VALIDATOR)).limits(TransportLimits.DEFAULT.withMaxPeers(1));
            Ledger validator = cluster.start(VALIDATOR, node -> node.transport(onePlace));
            cluster.start(UNKNOWN_PEER);
            await().atMost(TIMEOUT).until(() -> validator.operations().peers().size() == 1);

            NodeId member = cluster.start(OBSERVER).nodeId();

            await().atMost(TIMEOUT)
                    .until(() -> validator.operations().peers().stream()
                            .anyMatch(peer -> peer.id().equals(member)));
        }
    }
}
