package org.tallystick.benchmarks.cluster.chaos;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.load.RequestBook;
import org.tallystick.benchmarks.cluster.load.RequestBook.AnsweredRead;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.benchmarks.cluster.node.NodeView;
import org.tallystick.benchmarks.cluster.workload.Workload;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;

/**
 * Executes the load's final calls on the workload's model, in the order of the chain, and compares outcomes, reads and state
 * with it. It skips transactions that the load has not sent, so one of those that changes the state shows as a difference.
 * For one thread.
 */
public final class Replay {
    /** Far fewer than a node lets wait. */
    private static final int QUERIES_AT_ONCE = 1_000;

    private static final int MAX_SHOWN = 120;

    private final ContractCodec codec;
    private final Workload.Model model;

    /** Hears the answer to a query of the census. */
    private interface CensusVisitor {
        void visit(int index, long height, Object answer);
    }

    private Replay(Workload workload) {
        this.codec = workload.codec();
        this.model = workload.model();
    }

    /** Begins with the state that a node has now; nothing of the workload may be on its way. */
    public static Replay startingFrom(NodeView node, Workload workload) throws ClusterException, InterruptedException {
        Replay replay = new Replay(workload);
        replay.census(node, (index, height, answer) -> replay.model.restore(index, answer));
        return replay;
    }

    /** The calls that create what that state lacks. */
    public Iterator<Call<?>> missing() {
        return model.missing();
    }

    /** Executes a transaction of a block, if it is the load's. */
    void execute(BlockSummary.Entry entry, RequestBook book, Consumer<String> problems) throws ClusterException {
        boolean answered = book.finalIds().contains(entry.id());
        if (!answered && !book.unclearIds().contains(entry.id())) {
            return;
        }
        BlockSummary.Content content = entry.content().orElseThrow();
        try {
            Call<?> call = codec.call(content.call());
            if (model.execute(content.sender(), call) != entry.succeeded()) {
                problems.accept(shown(call) + " should have " + (entry.succeeded() ? "reverted" : "succeeded"));
            }
            if (answered && book.revertedIds().contains(entry.id()) == entry.succeeded()) {
                problems.accept("the client of " + shown(call) + " was told another outcome than the block has");
            }
        } catch (MalformedException e) {
            throw new ClusterException("transaction " + entry.id() + " is not the call that was sent", e);
        }
    }

    /** Compares a read with the model, which must stand at the read's height. */
    void compare(AnsweredRead read, Consumer<String> problems) throws ClusterException {
        Object answer = decode(read.query(), read.answer());
        Object expected = model.answer(read.query());
        if (!answer.equals(expected)) {
            problems.accept("a read at height " + read.height() + ": " + difference(read.query(), answer, expected));
        }
    }

    /** Compares all state of a node with the model, which must stand at the given height, and counts the node's money. */
    void audit(NodeView node, long height, Consumer<String> problems) throws ClusterException, InterruptedException {
        LongAdder money = new LongAdder();
        census(node, (index, answeredAt, answer) -> {
            money.add(model.moneyIn(answer));
            Query<?> query = model.census(index);
            Object expected = model.answer(query);
            if (answeredAt != height) {
                problems.accept(node.name() + " answers at height " + answeredAt + ", and not at " + height);
            } else if (!answer.equals(expected)) {
                problems.accept(node.name() + ": " + difference(query, answer, expected));
            }
        });
        if (money.sum() != model.money()) {
            problems.accept(node.name() + ": the balances add up to " + money + ", and not to " + model.money());
        }
    }

    private void census(NodeView node, CensusVisitor visitor) throws ClusterException, InterruptedException {
        for (int from = 0; from < model.censusSize(); from += QUERIES_AT_ONCE) {
            List<Query<?>> queries = IntStream.range(from, Math.min(model.censusSize(), from + QUERIES_AT_ONCE))
                    .<Query<?>>mapToObj(model::census)
                    .toList();
            List<Answer.Value> values = node.query(codec, queries);
            for (int i = 0; i < queries.size(); i++) {
                Answer.Value value = values.get(i);
                visitor.visit(from + i, value.height(), decode(queries.get(i), value.encoded()));
            }
        }
    }

    private Object decode(Query<?> query, Bytes answer) throws ClusterException {
        try {
            return codec.answer(query, answer);
        } catch (MalformedException e) {
            throw new ClusterException("the answer to " + shown(query) + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String difference(Query<?> query, Object answer, Object expected) {
        return shown(query) + " gives " + shown(answer) + ", and should give " + shown(expected);
    }

    private static String shown(Object value) {
        String text = value.toString();
        return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
    }
}
