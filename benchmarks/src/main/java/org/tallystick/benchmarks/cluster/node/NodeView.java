package org.tallystick.benchmarks.cluster.node;

import java.util.List;
import java.util.Optional;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;

/** A read-only view of a node for the consistency check. Methods block until the node responds. */
public interface NodeView {
    /** The node's display name. */
    String name();

    /** Returns a problem description, or empty if the node is running and its head is at this height. */
    Optional<String> whyNotAt(long height);

    /**
     * A run of final blocks; fewer than requested when the node has fewer, or they are large.
     *
     * @param withContent whether the entries have their senders and calls
     */
    List<BlockSummary> blocks(long from, int count, boolean withContent) throws ClusterException, InterruptedException;

    /** Returns the results of queries to one contract, in order. */
    List<ControlResponse.Value> query(ContractCodec codec, List<Query<?>> queries)
            throws ClusterException, InterruptedException;
}
