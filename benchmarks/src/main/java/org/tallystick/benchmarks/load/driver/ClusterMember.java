package org.tallystick.benchmarks.load.driver;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;

/** Opens one validator of a {@link LocalCluster} whose other nodes are separate processes. Needs this commit's libraries. */
final class ClusterMember {
    private static final int READY_TIMEOUT_SECONDS = 180;

    private ClusterMember() {}

    /**
     * Blocks until the node is ready.
     *
     * @param hosts the IP addresses of all nodes; empty for the cluster's own addresses on loopback
     */
    static Ledger open(Path directory, int index, List<String> hosts) {
        LedgerBuilder builder = LocalCluster.attach(directory).builder(index);
        if (!hosts.isEmpty()) {
            List<InetSocketAddress> peers = hosts.stream()
                    .map(host -> new InetSocketAddress(host, Host.DEFAULT_PORT))
                    .collect(Collectors.toCollection(ArrayList::new));
            InetSocketAddress own = peers.remove(index);
            builder.transport(NettyTransport.listen(own).bootstrap(peers));
        }
        Ledger ledger = builder.open();
        ledger.ready().orTimeout(READY_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        return ledger;
    }
}
