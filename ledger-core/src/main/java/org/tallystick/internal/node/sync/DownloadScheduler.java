package org.tallystick.internal.node.sync;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.NodeId;

/**
 * Schedules block downloads: tracks in-flight requests and their peers, and buffers out-of-order blocks. At most
 * {@link #MAX_REQUESTS} requests are in flight, plus one for {@link #blocking} blocks. Requests reach at most {@link #WINDOW}
 * blocks ahead, and about {@link #BUDGET} bytes plus one response are buffered or expected.
 *
 * <p>One certificate finalizes any number of ancestors, so a request may take several responses. The blocks that precede the
 * certificate are its <em>run</em>. Runs share the heap budget with the buffered ranges, and take precedence. Not thread-safe.
 */
final class DownloadScheduler {
    /** Maximum concurrent requests, each to a different peer. */
    static final int MAX_REQUESTS = 4;

    /** How many blocks above the local head may be requested. */
    static final int WINDOW = 4_096;

    /** Limit on buffered and expected bytes. */
    static final long BUDGET = 24L << 20;

    private static final long MIN_EXPECTED_BYTES = 256 << 10;

    /** The estimated heap for a block's objects, which a peer can send without any content. */
    private static final int BLOCK_OVERHEAD = 256;

    /** An in-flight request for blocks {@code from} to {@code to}, inclusive. */
    record PendingRequest(long id, NodeId peer, long from, long to) {}

    /** A range of blocks to request, inclusive. */
    record Gap(long from, long to) {}

    private static final class Run {
        private final List<StoredBlock> blocks = new ArrayList<>();
        private long bytes;
    }

    private final Map<Long, Run> runs = new TreeMap<>(); // by the id of an in-flight request
    private final Map<Long, PendingRequest> inFlight = new HashMap<>();
    private final Set<NodeId> busy = new HashSet<>();
    private final Set<Long> overdue = new HashSet<>(); // ids of in-flight requests
    private final TreeMap<Long, Range> buffered = new TreeMap<>();
    private long bufferedBytes;
    private long expected = MIN_EXPECTED_BYTES;
    private volatile long heapBudget = 8 * BUDGET;

    /** Sets the limit on runs and buffered ranges together, in bytes. May be called from any thread. */
    void limitBudget(long bytes) {
        heapBudget = bytes;
    }

    private long budget() {
        return Math.min(BUDGET, heapBudget - runBytes());
    }

    private long runBytes() {
        return runs.values().stream().mapToLong(run -> run.bytes).sum();
    }

    /** Adds blocks without a certificate to a request's run, and returns the run's number of blocks. */
    int extendRun(PendingRequest request, List<StoredBlock> blocks) {
        Run run = runs.computeIfAbsent(request.id(), id -> new Run());
        run.blocks.addAll(blocks);
        for (StoredBlock block : blocks) {
            run.bytes += BLOCK_OVERHEAD + block.size();
        }
        trim();
        return run.blocks.size();
    }

    /** Returns whether a request's run alone exceeds the budget. */
    boolean isRunTooLarge(PendingRequest request) {
        return runs.get(request.id()).bytes > heapBudget;
    }

    /**
     * Returns a request to cancel, if the runs together exceed the budget: the one with the largest run, and an overdue one first.
     * A peer that only holds its run thus cannot displace one that delivers.
     */
    Optional<PendingRequest> runToEvict() {
        return runs.keySet().stream()
                .max(Comparator.<Long, Boolean>comparing(overdue::contains).thenComparingLong(id -> runs.get(id).bytes))
                .filter(id -> runBytes() > heapBudget)
                .flatMap(this::find);
    }

    /** Removes and returns a request's run, which may be empty. */
    List<StoredBlock> takeRun(PendingRequest request) {
        Run run = runs.remove(request.id());
        return run == null ? List.of() : run.blocks;
    }

    /** Returns the first unrequested blocks above {@code own}; empty if none are needed or there is no capacity. */
    Optional<Gap> gap(long own, long target, int maxBlocks) {
        long end = Math.min(target, own + WINDOW);
        long from = own + 1;
        boolean hasCapacity = isIdle()
                || (inFlight.size() < MAX_REQUESTS && bufferedBytes + (inFlight.size() + 1) * expected <= budget());
        while (from <= end) {
            long next = after(from);
            if (next == from) {
                // The head-of-line range may always be requested.
                boolean first = from == own + 1;
                return hasCapacity || (first && inFlight.size() < MAX_REQUESTS)
                        ? Optional.of(new Gap(
                                from, Math.min(Math.min(end, from + maxBlocks - 1), before(from, request -> true))))
                        : Optional.empty();
            }
            from = next;
        }
        return Optional.empty();
    }

    /**
     * Returns the head-of-line blocks directly above {@code own}. Empty if they are buffered, or requested and not overdue.
     * They have a slot in addition to {@link #MAX_REQUESTS}, since unresponsive peers can occupy all the others.
     */
    Optional<Gap> blocking(long own, long target, int maxBlocks) {
        long from = own + 1;
        Map.Entry<Long, Range> below = buffered.floorEntry(from);
        boolean isCovered = (below != null && below.getValue().last() >= from)
                || inFlight.values().stream()
                        .anyMatch(request ->
                                request.from() <= from && request.to() >= from && !overdue.contains(request.id()));
        if (isCovered || from > target || inFlight.size() > MAX_REQUESTS) {
            return Optional.empty();
        }
        long end = before(from, request -> !overdue.contains(request.id()));
        return Optional.of(new Gap(from, Math.min(Math.min(target, from + maxBlocks - 1), end)));
    }

    /** Marks a request as overdue; false if it has completed. */
    boolean markOverdue(PendingRequest request) {
        return inFlight.containsKey(request.id()) && overdue.add(request.id());
    }

    /** Returns the height following the in-flight or buffered range that covers the given height, or that height if none does. */
    private long after(long height) {
        Map.Entry<Long, Range> below = buffered.floorEntry(height);
        long after = below != null && below.getValue().last() >= height
                ? below.getValue().last() + 1
                : height;
        for (PendingRequest request : inFlight.values()) {
            if (request.from() <= height && request.to() >= height) {
                after = Math.max(after, request.to() + 1);
            }
        }
        return after;
    }

    /** Returns the last height before the next buffered range or matching in-flight request. */
    private long before(long height, Predicate<PendingRequest> counts) {
        Map.Entry<Long, Range> above = buffered.higherEntry(height);
        long before = above == null ? Long.MAX_VALUE : above.getKey() - 1;
        for (PendingRequest request : inFlight.values()) {
            if (request.from() > height && counts.test(request)) {
                before = Math.min(before, request.from() - 1);
            }
        }
        return before;
    }

    /** Returns the peers with a request in flight. */
    Set<NodeId> busy() {
        return busy;
    }

    void onRequested(PendingRequest request) {
        inFlight.put(request.id(), request);
        busy.add(request.peer());
    }

    Optional<PendingRequest> find(long id) {
        return Optional.ofNullable(inFlight.get(id));
    }

    Optional<PendingRequest> of(NodeId peer) {
        return inFlight.values().stream()
                .filter(request -> request.peer().equals(peer))
                .findFirst();
    }

    void onCompleted(PendingRequest request) {
        if (inFlight.remove(request.id()) != null) {
            busy.remove(request.peer());
            overdue.remove(request.id());
            runs.remove(request.id());
        }
    }

    /**
     * Buffers blocks until they can be imported; of two ranges with the same start, the longer wins. If peers send more than
     * expected, the last blocks, which are still unverified, are dropped and requested again later.
     */
    void buffer(Range range) {
        Range other = buffered.get(range.first());
        if (other != null && other.last() >= range.last()) {
            return;
        }
        buffered.put(range.first(), range);
        bufferedBytes += range.bytes() - (other == null ? 0 : other.bytes());
        expected = Math.max(MIN_EXPECTED_BYTES, Math.max(range.bytes(), expected - expected / 8));
        trim();
    }

    private void trim() {
        while (bufferedBytes > budget() && buffered.size() > 1) {
            bufferedBytes -= buffered.pollLastEntry().getValue().bytes();
        }
    }

    /** Removes and returns the range that follows a height, and discards everything at or below it. */
    Optional<Range> take(long own) {
        while (!buffered.isEmpty() && buffered.firstEntry().getValue().last() <= own) {
            bufferedBytes -= buffered.pollFirstEntry().getValue().bytes();
        }
        if (buffered.isEmpty() || buffered.firstKey() > own + 1) {
            return Optional.empty();
        }
        Range range = buffered.pollFirstEntry().getValue();
        bufferedBytes -= range.bytes();
        return Optional.of(range);
    }

    Optional<Range> bufferedAt(long first) {
        return Optional.ofNullable(buffered.get(first));
    }

    long bufferedBytes() {
        return bufferedBytes;
    }

    boolean isIdle() {
        return inFlight.isEmpty() && buffered.isEmpty();
    }
}
