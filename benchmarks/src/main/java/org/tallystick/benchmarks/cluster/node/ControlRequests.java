package org.tallystick.benchmarks.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.control.NodeReport;
import org.tallystick.benchmarks.cluster.counters.NodeCounters;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.SignedTransaction;

/** Blocking control requests to a node. */
public final class ControlRequests {
    private ControlRequests() {}

    /** Decodes a response. */
    @FunctionalInterface
    private interface Decoder<T> {
        T read(byte[] payload) throws MalformedException;
    }

    /** Returns a view of the node for the consistency check. */
    public static NodeView viewOf(NodeHandle node) {
        return new LinkedView(node);
    }

    private record LinkedView(NodeHandle node) implements NodeView {
        @Override
        public String name() {
            return node.name();
        }

        @Override
        public Optional<String> whyNotAt(long height) {
            NodeReport report = node.report();
            if (report == null) {
                return Optional.of(node.state().toString());
            }
            return report.running() && report.height() == height ? Optional.empty() : Optional.of(report.health());
        }

        @Override
        public List<BlockSummary> blocks(long from, int count, boolean withContent)
                throws ClusterException, InterruptedException {
            ControlKind kind = withContent ? ControlKind.BLOCKS_WITH_CONTENT : ControlKind.BLOCKS;
            byte[] range = ControlCodec.encode(new ControlCodec.Range(from, count));
            return await(node, send(node, kind, range), ControlCodec::blocks);
        }

        @Override
        public List<ControlResponse.Value> query(ContractCodec codec, List<Query<?>> queries)
                throws ClusterException, InterruptedException {
            List<byte[]> requests = queries.stream()
                    .map(query -> ControlCodec.encode(codec, query))
                    .toList();
            List<ControlResponse.Value> values = new ArrayList<>(queries.size());
            for (CompletableFuture<byte[]> response : linkOf(node).requestAll(ControlKind.QUERY, requests)) {
                values.add(await(node, response, ControlRequests::value));
            }
            return values;
        }
    }

    private static ControlResponse.Value value(byte[] payload) throws MalformedException {
        ControlResponse response = ControlCodec.response(payload);
        if (response instanceof ControlResponse.Value value) {
            return value;
        }
        throw new MalformedException("unexpected query response: " + response);
    }

    /** The sequence numbers that a node expects next. */
    public static List<Long> sequences(NodeHandle node, List<ControlCodec.Lane> lanes)
            throws ClusterException, InterruptedException {
        return numbers(node, send(node, ControlKind.SEQUENCES, ControlCodec.encodeLanes(lanes)));
    }

    /** Queries a node for the staking state. */
    public static Summary staking(NodeHandle node) throws ClusterException, InterruptedException {
        ContractCodec codec = BuiltInContracts.staking().codec();
        Overview query = new Overview();
        return await(
                node,
                send(node, ControlKind.QUERY, ControlCodec.encode(codec, query)),
                response -> codec.decodeResult(query, value(response).encoded()));
    }

    /** Submits a transaction that is not part of the workload. */
    public static ControlResponse submit(NodeHandle node, SignedTransaction transaction)
            throws ClusterException, InterruptedException {
        byte[] encoded = EncodedTransaction.of(transaction).bytes().toArray();
        return await(node, send(node, ControlKind.SUBMIT, encoded), ControlCodec::response);
    }

    /** Asks all nodes for their counters before waiting for any. */
    static List<NodeCounters> counters(List<NodeHandle> nodes) throws ClusterException, InterruptedException {
        List<CompletableFuture<byte[]>> responses = new ArrayList<>();
        for (NodeHandle node : nodes) {
            responses.add(send(node, ControlKind.COUNTERS, new byte[0]));
        }
        List<NodeCounters> counters = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            counters.add(await(nodes.get(i), responses.get(i), NodeCounters::decode));
        }
        return counters;
    }

    /** Starts an fsync probe on a node; {@link #numbers} returns the latencies. */
    public static CompletableFuture<byte[]> syncs(NodeHandle node, long nanos) throws ClusterException {
        return send(node, ControlKind.SYNCS, ControlCodec.encode(new ControlCodec.Range(nanos, 0)));
    }

    /** Waits for a response that is a list of numbers. */
    public static List<Long> numbers(NodeHandle node, CompletableFuture<byte[]> response)
            throws ClusterException, InterruptedException {
        return await(node, response, ControlCodec::numbers);
    }

    private static CompletableFuture<byte[]> send(NodeHandle node, ControlKind kind, byte[] payload)
            throws ClusterException {
        return linkOf(node).request(kind, payload);
    }

    private static NodeLink linkOf(NodeHandle node) throws ClusterException {
        NodeLink link = node.link();
        if (link == null) {
            throw new ClusterException(node.name() + " is unavailable: it is " + node.state());
        }
        return link;
    }

    private static <T> T await(NodeHandle node, CompletableFuture<byte[]> response, Decoder<T> decoder)
            throws ClusterException, InterruptedException {
        try {
            return decoder.read(response.get(60, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException | MalformedException e) {
            throw new ClusterException(node.name() + " did not return a valid response: " + e, e);
        }
    }
}
