package org.tallystick.benchmarks.cluster.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/** Asks a node something and waits for the answer. */
public final class NodeQuestions {
    private NodeQuestions() {}

    /** Reads an answer. */
    @FunctionalInterface
    private interface Decoder<T> {
        T read(byte[] payload) throws MalformedException;
    }

    /** A run of final blocks; fewer than asked for when a node has fewer, or they are large. */
    public static List<BlockSummary> blocks(NodeHandle node, long from, int count)
            throws ClusterException, InterruptedException {
        byte[] range = ControlCodec.encode(new ControlCodec.Range(from, count));
        return await(node, begin(node, ControlKind.BLOCKS, range), ControlCodec::blocks);
    }

    /** Balances of at most {@link ControlCodec#MAX_LIST} accounts, as a node has them. */
    public static ControlCodec.Balances balances(NodeHandle node, Hash asset, List<AccountId> accounts)
            throws ClusterException, InterruptedException {
        byte[] request = ControlCodec.encode(new ControlCodec.BalanceRequest(asset, accounts));
        return await(node, begin(node, ControlKind.BALANCES, request), ControlCodec::balances);
    }

    /** The sequence numbers that a node expects next. */
    public static List<Long> sequences(NodeHandle node, List<ControlCodec.Lane> lanes)
            throws ClusterException, InterruptedException {
        return numbers(node, begin(node, ControlKind.SEQUENCES, ControlCodec.encodeLanes(lanes)));
    }

    /** The state of the staking, as a node has it. */
    public static Summary staking(NodeHandle node) throws ClusterException, InterruptedException {
        ContractCodec codec = BuiltInContracts.STAKING.codec();
        Overview query = new Overview();
        return await(
                node,
                begin(node, ControlKind.STAKING, codec.encode(query).toArray()),
                answer -> codec.answer(query, Bytes.wrap(answer)));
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
        NodeLink link = node.link();
        if (link == null) {
            throw new ClusterException(node.name() + " cannot be asked: it is " + node.state());
        }
        return link.ask(kind, payload);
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
