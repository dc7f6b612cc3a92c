package org.tallystick.benchmarks.cluster.chaos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.load.IdSet;
import org.tallystick.benchmarks.cluster.load.RequestHistory;
import org.tallystick.benchmarks.cluster.load.RequestHistory.CompletedRead;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.benchmarks.cluster.node.NodeView;
import org.tallystick.model.Hash;

/**
 * The consistency check after a run. Compares each node's blocks with the first node's and with the clients' request history.
 * The first node's blocks also drive a {@link Replay}, which all reads and every node's state must match.
 */
public final class ClusterCheck {
    private static final int MAX_PROBLEMS = 20;
    private static final int BLOCK_BATCH_SIZE = 500;

    private final List<NodeView> nodes;
    private final RequestHistory history;
    private final Replay replay;
    private final long startHeight;

    private final List<String> problems = new ArrayList<>();
    private final List<Hash> hashes = new ArrayList<>();
    private final List<Hash> roots = new ArrayList<>();
    private final Deque<CompletedRead> reads = new ArrayDeque<>();
    private boolean rootsEqual = true;
    private boolean stateAsModelled = true;
    private long lost;
    private long duplicated;
    private long rejectedButFinal;
    private long transactions;
    private long readsChecked;

    /** Creates a check of the blocks after {@code startHeight}, the height at which the history and the replay start. */
    public ClusterCheck(List<NodeView> nodes, RequestHistory history, Replay replay, long startHeight) {
        this.nodes = List.copyOf(nodes);
        this.history = history;
        this.replay = replay;
        this.startHeight = startHeight;
    }

    /**
     * Runs the check. No requests may be in flight.
     *
     * @param height the last block that any node has
     * @param earlier problems that were found before
     */
    public Verdict run(long height, List<String> earlier) throws InterruptedException {
        problems.addAll(earlier);
        history.reads().stream()
                .sorted(Comparator.comparingLong(CompletedRead::height))
                .forEach(reads::add);
        for (NodeView node : nodes) {
            try {
                checkHead(node, height);
                checkBlocks(node, height);
            } catch (ClusterException e) {
                rootsEqual = false;
                problem(e.getMessage());
            }
        }
        for (NodeView node : nodes) {
            try {
                replay.audit(node, height, this::stateProblem);
            } catch (ClusterException e) {
                stateProblem(e.getMessage());
            }
        }
        if (!reads.isEmpty()) {
            problem(reads.size() + " reads were answered at heights that this run's chain does not have");
        }
        return new Verdict(
                height,
                transactions,
                rootsEqual,
                lost,
                duplicated,
                rejectedButFinal,
                stateAsModelled,
                readsChecked,
                problems);
    }

    private void checkHead(NodeView node, long height) {
        node.whyNotAt(height).ifPresent(why -> {
            rootsEqual = false;
            problem(node.name() + " is not in sync: " + why);
        });
    }

    private void checkBlocks(NodeView node, long height) throws ClusterException, InterruptedException {
        boolean first = hashes.isEmpty();
        IdSet seen = new IdSet();
        Hash parent = null;
        long count = 0;
        long next = startHeight;
        while (next <= height) {
            List<BlockSummary> blocks = node.blocks(next, (int) Math.min(BLOCK_BATCH_SIZE, height + 1 - next), first);
            if (blocks.isEmpty()) {
                rootsEqual = false;
                problem(node.name() + " has no block " + next);
                break;
            }
            for (BlockSummary block : blocks) {
                checkChainPosition(node, block, next, parent, first);
                parent = block.hash();
                if (next > startHeight) {
                    count += block.entries().size();
                    checkEntries(node, block, seen, first);
                }
                if (first) {
                    checkReads(next);
                }
                next++;
            }
        }
        int missing = seen.missing(history.finalIds());
        if (missing > 0) {
            problem(node.name() + " lacks " + missing + " acknowledged transactions");
        }
        lost = Math.max(lost, missing);
        transactions = first ? count : transactions;
    }

    private void checkChainPosition(NodeView node, BlockSummary block, long height, Hash parent, boolean first) {
        if (block.height() != height || (parent != null && !block.parent().equals(parent))) {
            rootsEqual = false;
            problem(node.name() + ": block " + block.height() + " does not extend block " + (height - 1));
        }
        if (first) {
            hashes.add(block.hash());
            roots.add(block.stateRoot());
            return;
        }
        int index = (int) (height - startHeight);
        if (index >= hashes.size()
                || !hashes.get(index).equals(block.hash())
                || !roots.get(index).equals(block.stateRoot())) {
            rootsEqual = false;
            problem(node.name() + " has another block or state root at height " + height + " than "
                    + nodes.get(0).name());
        }
    }

    private void checkEntries(NodeView node, BlockSummary block, IdSet seen, boolean first) throws ClusterException {
        for (BlockSummary.Entry entry : block.entries()) {
            if (!seen.add(entry.id())) {
                duplicated++;
                problem(node.name() + " has transaction " + entry.id() + " twice");
            }
            if (history.rejectedIds().contains(entry.id())) {
                rejectedButFinal++;
                problem(node.name() + " has transaction " + entry.id() + ", which was reported as rejected");
            }
            if (first) {
                replay.execute(entry, history, this::stateProblem);
            }
        }
    }

    /** Checks the reads that were served at the current replay height. */
    private void checkReads(long height) throws ClusterException {
        while (!reads.isEmpty() && reads.peek().height() == height) {
            replay.compare(reads.remove(), this::problem);
            readsChecked++;
        }
    }

    private void stateProblem(String text) {
        stateAsModelled = false;
        problem(text);
    }

    private void problem(String text) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(text);
        }
    }
}
