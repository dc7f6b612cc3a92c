package org.tallystick.benchmarks.cluster.node;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.benchmarks.cluster.control.ControlHandler;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.SqlProjection;

/**
 * The entry point of a node process. Reads requests from standard input and writes responses to standard output. Exits when the
 * input closes, so that it never outlives the load generator.
 */
public final class ClusterNode {
    /** The port value that disables the block explorer. */
    static final int NO_EXPLORER = 0;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);
    private static final int INPUT_BUFFER_BYTES = 64 << 10;

    /** The cluster controls all its validators, so it can be resumed long after the unbonding delay. */
    private static final Duration TRUSTING_PERIOD = Duration.ofDays(3_650);

    private ClusterNode() {}

    /**
     * Runs a node until its standard input ends; exits with 0 then, and with 1 when it cannot be opened.
     *
     * @param args the cluster's directory, the node's index, the signature provider, and the block explorer's port
     */
    public static void main(String[] args) {
        FileOutputStream responses = new FileOutputStream(FileDescriptor.out);
        System.setOut(System.err); // reserve standard output for responses
        int code = 0;
        try {
            if (isHosted()) {
                HostedNode.prepare(Path.of(args[0]));
            }
            LocalCluster cluster = LocalCluster.attach(Path.of(args[0]));
            int index = Integer.parseInt(args[1]);
            Ledger ledger = open(cluster, index, SignatureProvider.valueOf(args[2]), Integer.parseInt(args[3]));
            // Also covers Ctrl-C, which a terminal sends to the whole foreground process group.
            Runtime.getRuntime().addShutdownHook(new Thread(ledger::close));
            DataInputStream requests = new DataInputStream(new BufferedInputStream(System.in, INPUT_BUFFER_BYTES));
            new ControlHandler(ledger, cluster.directory(index)).serve(requests, responses);
        } catch (Exception e) {
            LOG.error("the node cannot run", e);
            System.err.println(e.getMessage() == null ? e.toString() : e.getMessage());
            code = 1;
        }
        System.exit(code);
    }

    private static boolean isHosted() {
        return System.getProperty(HostedNode.ADDRESSES) != null;
    }

    private static Ledger open(LocalCluster cluster, int index, SignatureProvider crypto, int explorerPort) {
        Identity identity =
                Identity.openOrCreate(ClusterSetup.keyFile(cluster, index), ClusterSetup.passphrase(cluster));
        LedgerBuilder builder = cluster.builder(index).identity(identity).signatures(crypto);
        if (isHosted()) {
            builder.transport(HostedNode.transport(index));
        }
        if (cluster.genesis().staking().isPresent()) {
            builder.trustingPeriod(TRUSTING_PERIOD);
        }
        if (explorerPort != NO_EXPLORER) {
            builder.service(SqlProjection.embedded(cluster.directory(index)))
                    .service(HttpGateway.listen("127.0.0.1", explorerPort).publicScope(""));
        }
        return builder.open();
    }
}
