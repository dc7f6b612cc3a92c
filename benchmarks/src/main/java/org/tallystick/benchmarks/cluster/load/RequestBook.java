package org.tallystick.benchmarks.cluster.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * What clients were told, to hold the nodes to it at the end: the outcome of every write, and the answers to a sample of the
 * reads. Safe for use by several threads; the sets of ids may be read only when the load has ended.
 */
public final class RequestBook {
    /** The most reads that are kept, about 1 KB each for {@code kv}; of more, each is equally likely to be among them. */
    static final int MAX_READS = 20_000;

    private static final int MAX_NOTES = 100;

    /**
     * A read with its answer.
     *
     * @param query what was asked
     * @param height the block after which the node says that the answer holds
     * @param answer the encoded answer
     */
    public record AnsweredRead(Query<?> query, long height, Bytes answer) {}

    private final IdSet finalIds = new IdSet();
    private final IdSet reverted = new IdSet();
    private final IdSet rejected = new IdSet();
    private final IdSet unclear = new IdSet();
    private final List<AnsweredRead> reads = new ArrayList<>();
    private final SplittableRandom sampling = new SplittableRandom(0);
    private final Map<String, Long> reasons = new LinkedHashMap<>();
    private long readCount;

    /** A write is final; {@code succeeded} tells whether the contract did it. */
    public synchronized void settled(Hash id, boolean succeeded) {
        finalIds.add(id);
        if (!succeeded) {
            reverted.add(id);
        }
    }

    /** A node was asked to take a write and never will. */
    public synchronized void rejected(Hash id) {
        rejected.add(id);
    }

    /** The outcome of a write is unknown. */
    public synchronized void indeterminate(Hash id) {
        unclear.add(id);
    }

    /** A node has answered a read. */
    public synchronized void answered(Query<?> query, Answer.Value value) {
        AnsweredRead read = new AnsweredRead(query, value.height(), value.encoded());
        readCount++;
        if (reads.size() < MAX_READS) {
            reads.add(read);
            return;
        }
        long place = sampling.nextLong(readCount);
        if (place < MAX_READS) {
            reads.set((int) place, read);
        }
    }

    /** Counts something out of the ordinary, for the report. */
    synchronized void note(String what) {
        if (reasons.size() < MAX_NOTES || reasons.containsKey(what)) {
            reasons.merge(what, 1L, Long::sum);
        }
    }

    /** The ids of all writes that were reported as final, whether they succeeded or not. */
    public synchronized IdSet finalIds() {
        return finalIds;
    }

    /** The ids of those final writes that did not succeed. */
    public synchronized IdSet revertedIds() {
        return reverted;
    }

    /** The ids of all rejected writes. */
    public synchronized IdSet rejectedIds() {
        return rejected;
    }

    /** The ids of all writes with an unknown outcome. */
    public synchronized IdSet unclearIds() {
        return unclear;
    }

    /** The sample of the reads, in no particular order. */
    public synchronized List<AnsweredRead> reads() {
        return List.copyOf(reads);
    }

    /** What was out of the ordinary, with how often. */
    public synchronized Map<String, Long> notes() {
        return new LinkedHashMap<>(reasons);
    }
}
