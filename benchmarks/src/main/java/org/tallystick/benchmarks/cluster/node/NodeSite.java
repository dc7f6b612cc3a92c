package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.time.Duration;
import org.tallystick.benchmarks.cluster.control.ControlChannel;
import org.tallystick.benchmarks.cluster.control.NodeLink;

/**
 * Runs the successive processes of one node. Methods may block. The measuring methods take the link to the node, or null while
 * it is not open.
 */
interface NodeSite {
    /** A process and its control channel. */
    record Started(Process process, ControlChannel.Connector connector) {}

    /** Starts a {@link ClusterNode}; does not wait for it to be ready. */
    Started start() throws IOException;

    /** Sends SIGKILL and waits for the node to exit. */
    void kill() throws IOException;

    /** CPU time of the current process; zero if there is none. */
    Duration cpu(NodeLink link);

    /** Resident memory of the current process; zero if there is none. */
    long residentKibibytes(NodeLink link);

    /** The size of the node's store. */
    long diskBytes(NodeLink link) throws IOException;

    /** The last line that the most recent process wrote to standard error; empty if none. */
    String lastErrorLine();
}
