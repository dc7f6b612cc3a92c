package org.tallystick.node.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.api.Ledger;

/** Tracks a cluster's running nodes by index and awaits their progress. Thread-safe. */
final class StartedNodes {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final List<String> names;
    private final Duration timeout;
    private final Map<Integer, StartedNode> nodes = new TreeMap<>();
    private boolean closed;

    StartedNodes(List<String> names, Duration timeout) {
        this.names = names;
        this.timeout = timeout;
    }

    /** Kills the node and throws if the cluster is closed, which another thread may do during node startup. */
    synchronized void add(int index, StartedNode node) {
        if (closed) {
            node.kill();
            throw new IllegalStateException("the cluster is closed");
        }
        nodes.put(index, node);
    }

    synchronized Optional<StartedNode> remove(int index) {
        return Optional.ofNullable(nodes.remove(index));
    }

    private synchronized Map<Integer, StartedNode> snapshot() {
        return new TreeMap<>(nodes);
    }

    synchronized Ledger ledger(int index) {
        if (nodes.get(index) instanceof StartedNode.Embedded embedded) {
            return embedded.ledger();
        }
        throw new IllegalStateException(names.get(index) + " does not run in this JVM");
    }

    List<Ledger> ledgers() {
        List<Ledger> ledgers = new ArrayList<>();
        for (StartedNode node : snapshot().values()) {
            if (node instanceof StartedNode.Embedded embedded) {
                ledgers.add(embedded.ledger());
            }
        }
        return List.copyOf(ledgers);
    }

    void stopAll() {
        List<StartedNode> stopping = IntStream.range(0, names.size())
                .mapToObj(this::remove)
                .flatMap(Optional::stream)
                .toList();
        stopping.forEach(StartedNode::requestStop);
        stopping.forEach(StartedNode::stop);
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        stopAll();
    }

    /**
     * Blocks until the progress of some nodes meets a condition.
     *
     * @param goal names the condition in messages
     * @param indexes none for all nodes that report their progress
     */
    void await(String goal, int[] indexes, Predicate<List<NodeProgress>> condition) {
        long startNanos = System.nanoTime();
        while (!condition.test(progressOf(indexes))) {
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                throw new IllegalStateException("waited " + timeout.toMillis() + " ms for " + goal + "; " + this);
            }
            try {
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for " + goal + "; " + this, e);
            }
        }
    }

    private List<NodeProgress> progressOf(int[] indexes) {
        Map<Integer, StartedNode> started = snapshot();
        int[] awaited = indexes.length > 0
                ? indexes
                : started.keySet().stream()
                        .filter(index -> started.get(index).progress().isPresent())
                        .mapToInt(Integer::intValue)
                        .toArray();
        if (awaited.length == 0) {
            throw new IllegalStateException("there is no node to wait for; " + this);
        }
        return IntStream.of(awaited)
                .mapToObj(index -> progressOf(names.get(index), started.get(index)))
                .toList();
    }

    private static NodeProgress progressOf(String name, StartedNode node) {
        if (node == null) {
            throw new IllegalStateException(name + " is not started");
        }
        Optional<String> crash = node.crash();
        if (crash.isPresent()) {
            throw new IllegalStateException(name + " has ended: " + crash.get());
        }
        return node.progress()
                .orElseThrow(
                        () -> new IllegalStateException(name + " runs a program that does not report its progress"));
    }

    /** The state of each node, on one line. */
    @Override
    public String toString() {
        Map<Integer, StartedNode> started = snapshot();
        return IntStream.range(0, names.size())
                .mapToObj(index -> names.get(index) + ": " + describe(started.get(index)))
                .collect(Collectors.joining(", "));
    }

    private static String describe(StartedNode node) {
        if (node == null) {
            return "stopped";
        }
        return node.crash()
                .or(() -> node.progress().map(NodeProgress::toString))
                .orElse("spawned");
    }
}
