package org.tallystick.benchmarks.cluster.node;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.benchmarks.cluster.control.ControlHandler;
import org.tallystick.crypto.Identity;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.model.Genesis;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.projection.SqlProjection;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * One node of the cluster, in a process of its own. Its standard input begins with the passphrase of its keys; requests
 * follow, and their answers go to standard output. When the input ends, so does the node: nodes never outlive the load
 * generator. The only port that it opens is the one for its peers.
 */
public final class ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

    private ClusterNode() {}

    /** Runs a node until its standard input ends; exits with 0 then, and with 1 when it cannot be opened. */
    public static void main(String[] words) {
        FileOutputStream answers = new FileOutputStream(FileDescriptor.out);
        System.setOut(System.err); // nothing else may get between the answers
        int code = 0;
        try {
            DataInputStream requests = new DataInputStream(new BufferedInputStream(System.in, 64 << 10));
            Ledger ledger = open(NodeArguments.parse(words), requests.readUTF().toCharArray());
            // Also when a terminal sends Ctrl-C to all processes in front.
            Runtime.getRuntime().addShutdownHook(new Thread(ledger::close));
            new ControlHandler(ledger, NodeArguments.parse(words).directory()).serve(requests, answers);
        } catch (Exception e) {
            LOG.error("the node cannot run", e);
            System.err.println(e.getMessage() == null ? e.toString() : e.getMessage());
            code = 1;
        }
        System.exit(code);
    }

    private static Ledger open(NodeArguments arguments, char[] passphrase) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        List<InetSocketAddress> peers = arguments.peerPorts().stream()
                .map(port -> new InetSocketAddress(loopback, port))
                .toList();
        Genesis genesis = GenesisFile.load(arguments.genesis());
        LedgerBuilder builder = Ledger.builder();
        if (arguments.httpPort() > 0) {
            builder.service(SqlProjection.embedded(arguments.directory()))
                    .service(HttpGateway.listen("127.0.0.1", arguments.httpPort())
                            .publicScope(""));
        }
        return builder.genesis(genesis)
                .identity(Identity.openOrCreate(arguments.keyFile(), passphrase))
                .storage(RocksDbStorage.at(arguments.store()))
                .transport(NettyTransport.listen(new InetSocketAddress(loopback, arguments.p2pPort()))
                        .bootstrap(peers))
                .engine(ClusterEngine.named(genesis.engine()).create())
                .signatures(arguments.crypto())
                .open();
    }
}
