package org.tallystick.p2p;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.net.TestNode;

/** Opens shared ports, and puts numbered ledgers on them. */
abstract class SharedPortTestBase extends TransportTestBase {
    PeerPort port() {
        return closing(transport().openPort());
    }

    /** The node with a key's number in a ledger that admits all, and looks for its peers at some ports. */
    TestNode join(PeerPort port, int ledger, int key, PeerPort... connectTo) {
        return join(port, ledger, key, id -> true, connectTo);
    }

    TestNode join(PeerPort port, int ledger, int key, Predicate<NodeId> admission, PeerPort... connectTo) {
        List<InetSocketAddress> addresses =
                Stream.of(connectTo).map(SharedPortTestBase::addressOf).toList();
        return start(key, item(ledger), 1, admission, NettyTransport.on(port).bootstrap(addresses));
    }

    static InetSocketAddress addressOf(PeerPort port) {
        String[] parts = port.listenAddress().split(":");
        return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
    }
}
