package org.tallystick.benchmarks.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.control.NodeReport;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.SignedTransaction;

/** Asks a node something and waits for the answer. */
public final class NodeQuestions {
    private NodeQuestions() {}

    /** Reads an answer. */
    @FunctionalInterface
    private interface Decoder<T> {
        T read(byte[] payload) throws MalformedException;
    }

    /** The node as the check at the end sees it. */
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
            return await(node, begin(node, kind, range), ControlCodec::blocks);
        }

        @Override
        public List<Answer.Value> query(ContractCodec codec, List<Query<?>> queries)
                throws ClusterException, InterruptedException {
            List<byte[]> requests = queries.stream()
                    .map(query -> ControlCodec.encode(codec, query))
                    .toList();
            List<Answer.Value> values = new ArrayList<>(queries.size());
            for (CompletableFuture<byte[]> answer : linkOf(node).askAll(ControlKind.QUERY, requests)) {
                values.add(await(node, answer, NodeQuestions::value));
            }
            return values;
        }
    }

    private static Answer.Value value(byte[] payload) throws MalformedException {
        Answer answer = ControlCodec.answer(payload);
        if (answer instanceof Answer.Value value) {
            return value;
        }
        throw new MalformedException("a query was answered with " + answer);
    }

    /** The sequence numbers that a node expects next. */
    public static List<Long> sequences(NodeHandle node, List<ControlCodec.Lane> lanes)
            throws ClusterException, InterruptedException {
        return numbers(node, begin(node, ControlKind.SEQUENCES, ControlCodec.encodeLanes(lanes)));
    }

    /** The state of the staking, as a node has it. */
    public static Summary staking(NodeHandle node) throws ClusterException, InterruptedException {
        ContractCodec codec = BuiltInContracts.staking().codec();
        Overview query = new Overview();
        return await(
                node,
                begin(node, ControlKind.QUERY, ControlCodec.encode(codec, query)),
                answer -> codec.answer(query, value(answer).encoded()));
    }

    /** Submits a transaction that is no part of the load. */
    public static Answer submit(NodeHandle node, SignedTransaction transaction)
            throws ClusterException, InterruptedException {
        byte[] encoded = EncodedTransaction.of(transaction).bytes().toArray();
        return await(node, begin(node, ControlKind.SUBMIT, encoded), ControlCodec::answer);
    }

    /** Has a node sync its disk for some time; {@link #numbers} gives the times that it took. */
    public static CompletableFuture<byte[]> syncs(NodeHandle node, long nanos) throws ClusterException {
        return begin(node, ControlKind.SYNCS, ControlCodec.encode(new ControlCodec.Range(nanos, 0)));
    }

    /** The numbers that a node answers with. */
    public static List<Long> numbers(NodeHandle node, CompletableFuture<byte[]> answer)
            throws ClusterException, InterruptedException {
        return await(node, answer, ControlCodec::numbers);
    }

    private static CompletableFuture<byte[]> begin(NodeHandle node, ControlKind kind, byte[] payload)
            throws ClusterException {
        return linkOf(node).ask(kind, payload);
    }

    private static NodeLink linkOf(NodeHandle node) throws ClusterException {
        NodeLink link = node.link();
        if (link == null) {
            throw new ClusterException(node.name() + " cannot be asked: it is " + node.state());
        }
        return link;
    }

    private static <T> T await(NodeHandle node, CompletableFuture<byte[]> answer, Decoder<T> decoder)
            throws ClusterException, InterruptedException {
        try {
            return decoder.read(answer.get(60, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException | MalformedException e) {
            throw new ClusterException(node.name() + " did not answer as it should: " + e, e);
        }
    }
}
