package org.tallystick.benchmarks.cluster.node;

import java.util.List;
import java.util.Optional;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;

/** What the check at the end sees of a node. Methods wait for the node's answer. */
public interface NodeView {
    /** The node's name, for people. */
    String name();

    /** What is wrong with the node, unless it runs and has its last block at this height. */
    Optional<String> whyNotAt(long height);

    /**
     * A run of final blocks; fewer than asked for when the node has fewer, or they are large.
     *
     * @param withContent whether the entries have their senders and calls
     */
    List<BlockSummary> blocks(long from, int count, boolean withContent) throws ClusterException, InterruptedException;

    /** The answers to queries of one contract, in their order. */
    List<Answer.Value> query(ContractCodec codec, List<Query<?>> queries) throws ClusterException, InterruptedException;
}
