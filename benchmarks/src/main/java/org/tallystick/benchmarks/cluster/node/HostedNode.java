package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.p2p.NettyTransport;

/** What a {@link ClusterNode} does otherwise on a host of its own. */
final class HostedNode {
    /** The system property with the addresses of all nodes, between commas. Only a node on a host has it. */
    static final String ADDRESSES = "tallystick.node.addresses";

    private HostedNode() {}

    /** Prepares the copy of the cluster's directory on this host. */
    static void prepare(Path directory) throws IOException {
        UnpackedLibraries.unpack(ClusterSetup.libraries(directory));
    }

    /** Listens on all interfaces, since a machine in a cloud has none with the address at which others reach it. */
    static NettyTransport transport(int index) {
        List<InetSocketAddress> peers = new ArrayList<>();
        for (String address : System.getProperty(ADDRESSES).split(",", -1)) {
            peers.add(Host.parseAddress(address));
        }
        InetSocketAddress own = peers.remove(index);
        String name = own.getHostString();
        String listen = name.startsWith("127.") ? name : name.contains(":") ? "::" : "0.0.0.0";
        return NettyTransport.listen(listen, own.getPort()).bootstrap(peers);
    }
}
