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
import org.tallystick.api.LedgerBuilder;
import org.tallystick.benchmarks.cluster.control.ControlHandler;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.SqlProjection;

/**
 * One node of the cluster, in a process of its own. Requests come on its standard input, and their answers go to its standard
 * output. When the input ends, so does the node: nodes never outlive the load generator.
 */
public final class ClusterNode {
    /** In the place of the page's port, for a node that opens only the port for its peers. */
    static final int NO_PAGE = 0;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);
    private static final int INPUT_BUFFER_BYTES = 64 << 10;

    /** All validators are the cluster's own, so it may be resumed long after its unbonding delay. */
    private static final Duration TRUSTED_FOR = Duration.ofDays(3_650);

    private ClusterNode() {}

    /**
     * Runs a node until its standard input ends; exits with 0 then, and with 1 when it cannot be opened.
     *
     * @param words the cluster's directory, the node's index, the signature provider, and the port of the page
     */
    public static void main(String[] words) {
        FileOutputStream answers = new FileOutputStream(FileDescriptor.out);
        System.setOut(System.err); // nothing else may get between the answers
        int code = 0;
        try {
            if (isHosted()) {
                HostedNode.prepare(Path.of(words[0]));
            }
            LocalCluster cluster = LocalCluster.attach(Path.of(words[0]));
            int index = Integer.parseInt(words[1]);
            Ledger ledger = open(cluster, index, SignatureProvider.valueOf(words[2]), Integer.parseInt(words[3]));
            // Also when a terminal sends Ctrl-C to all processes in front.
            Runtime.getRuntime().addShutdownHook(new Thread(ledger::close));
            DataInputStream requests = new DataInputStream(new BufferedInputStream(System.in, INPUT_BUFFER_BYTES));
            new ControlHandler(ledger, cluster.directory(index)).serve(requests, answers);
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

    private static Ledger open(LocalCluster cluster, int index, SignatureProvider crypto, int pagePort) {
        Identity identity =
                Identity.openOrCreate(ClusterSetup.keyFile(cluster, index), ClusterSetup.passphrase(cluster));
        LedgerBuilder builder = cluster.builder(index).identity(identity).signatures(crypto);
        if (isHosted()) {
            builder.transport(HostedNode.transport(index));
        }
        if (cluster.genesis().staking().isPresent()) {
            builder.trustingPeriod(TRUSTED_FOR);
        }
        if (pagePort != NO_PAGE) {
            builder.service(SqlProjection.embedded(cluster.directory(index)))
                    .service(HttpGateway.listen("127.0.0.1", pagePort).publicScope(""));
        }
        return builder.open();
    }
}
