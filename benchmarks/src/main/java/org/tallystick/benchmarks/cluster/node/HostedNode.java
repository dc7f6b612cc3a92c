package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.p2p.NettyTransport;

/** The setup that a {@link ClusterNode} needs on a remote host. */
final class HostedNode {
    /** The system property with the comma-separated addresses of all nodes. Set only on remote hosts. */
    static final String ADDRESSES = "tallystick.node.addresses";

    private HostedNode() {}

    /** Prepares the copy of the cluster's directory on this host. */
    static void prepare(Path directory) throws IOException {
        UnpackedLibraries.unpack(ClusterSetup.libraries(directory));
    }

    /** Listens on all interfaces, because a cloud machine's public address is not assigned to any of them. */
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
