package org.tallystick.benchmarks.cluster.chaos;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.load.RequestHistory;
import org.tallystick.benchmarks.cluster.load.RequestHistory.CompletedRead;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.benchmarks.cluster.node.NodeView;
import org.tallystick.benchmarks.cluster.workload.Workload;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;

/**
 * Replays final calls on the workload's reference model in chain order, and compares outcomes, reads and state. Transactions
 * that the load generator did not send are skipped, so their state changes appear as differences. Not thread-safe.
 */
public final class Replay {
    /** Well below a node's query queue limit. */
    private static final int QUERY_BATCH_SIZE = 1_000;

    private static final int MAX_SHOWN = 120;

    private final ContractCodec codec;
    private final Workload.Model model;

    /** Receives each query result of a full state scan. */
    private interface StateVisitor {
        void visit(int index, long height, Object response);
    }

    private Replay(Workload workload) {
        this.codec = workload.codec();
        this.model = workload.model();
    }

    /** Starts from a node's current state. No workload requests may be in flight. */
    public static Replay startingFrom(NodeView node, Workload workload) throws ClusterException, InterruptedException {
        Replay replay = new Replay(workload);
        replay.scanState(node, (index, height, response) -> replay.model.restore(index, response));
        return replay;
    }

    /** Returns the calls that create the missing records. */
    public Iterator<Call<?>> missing() {
        return model.missing();
    }

    /** Executes a block's transaction if the load generator sent it. */
    void execute(BlockSummary.Entry entry, RequestHistory history, Consumer<String> problems) throws ClusterException {
        boolean responded = history.finalIds().contains(entry.id());
        if (!responded && !history.indeterminateIds().contains(entry.id())) {
            return;
        }
        BlockSummary.Content content = entry.content().orElseThrow();
        try {
            Call<?> call = codec.call(content.call());
            if (model.execute(content.sender(), call) != entry.succeeded()) {
                problems.accept(abbreviate(call) + " should have " + (entry.succeeded() ? "reverted" : "succeeded"));
            }
            if (responded && history.revertedIds().contains(entry.id()) == entry.succeeded()) {
                problems.accept(
                        "the client of " + abbreviate(call) + " received an outcome that differs from the block");
            }
        } catch (MalformedException e) {
            throw new ClusterException("transaction " + entry.id() + " is not the call that was sent", e);
        }
    }

    /** Compares a read with the model, which must be at the read's height. */
    void compare(CompletedRead read, Consumer<String> problems) throws ClusterException {
        Object response = decode(read.query(), read.result());
        Object expected = model.expectedResult(read.query());
        if (!response.equals(expected)) {
            problems.accept("a read at height " + read.height() + ": " + difference(read.query(), response, expected));
        }
    }

    /** Compares a node's entire state and total balance with the model, which must be at the given height. */
    void audit(NodeView node, long height, Consumer<String> problems) throws ClusterException, InterruptedException {
        LongAdder money = new LongAdder();
        scanState(node, (index, responseHeight, response) -> {
            money.add(model.moneyIn(response));
            Query<?> query = model.scanQuery(index);
            Object expected = model.expectedResult(query);
            if (responseHeight != height) {
                problems.accept(node.name() + " answers at height " + responseHeight + ", and not at " + height);
            } else if (!response.equals(expected)) {
                problems.accept(node.name() + ": " + difference(query, response, expected));
            }
        });
        if (money.sum() != model.money()) {
            problems.accept(node.name() + ": the balances add up to " + money + ", and not to " + model.money());
        }
    }

    private void scanState(NodeView node, StateVisitor visitor) throws ClusterException, InterruptedException {
        for (int from = 0; from < model.scanSize(); from += QUERY_BATCH_SIZE) {
            List<Query<?>> queries = IntStream.range(from, Math.min(model.scanSize(), from + QUERY_BATCH_SIZE))
                    .<Query<?>>mapToObj(model::scanQuery)
                    .toList();
            List<ControlResponse.Value> values = node.query(codec, queries);
            for (int i = 0; i < queries.size(); i++) {
                ControlResponse.Value value = values.get(i);
                visitor.visit(from + i, value.height(), decode(queries.get(i), value.encoded()));
            }
        }
    }

    private Object decode(Query<?> query, Bytes response) throws ClusterException {
        try {
            return codec.decodeResult(query, response);
        } catch (MalformedException e) {
            throw new ClusterException(
                    "the response to " + abbreviate(query) + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String difference(Query<?> query, Object response, Object expected) {
        return abbreviate(query) + " gives " + abbreviate(response) + ", and should give " + abbreviate(expected);
    }

    private static String abbreviate(Object value) {
        String text = value.toString();
        return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
    }
}
