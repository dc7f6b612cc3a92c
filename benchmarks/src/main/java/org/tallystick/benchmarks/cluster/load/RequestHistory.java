package org.tallystick.benchmarks.cluster.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The client-observed history for the consistency check: every write's outcome, and a sample of read results. Thread-safe, but
 * the id sets may be read only after the load has stopped.
 */
public final class RequestHistory {
    /** The size of the reservoir sample of reads; each takes about 1 KB for {@code kv}. */
    static final int MAX_READS = 20_000;

    private static final int MAX_NOTES = 100;

    /**
     * A completed read.
     *
     * @param query the query
     * @param height the height that the node reported
     * @param result the encoded result
     */
    public record CompletedRead(Query<?> query, long height, Bytes result) {}

    private final IdSet finalIds = new IdSet();
    private final IdSet reverted = new IdSet();
    private final IdSet rejected = new IdSet();
    private final IdSet indeterminate = new IdSet();
    private final List<CompletedRead> reads = new ArrayList<>();
    private final SplittableRandom sampling = new SplittableRandom(0);
    private final Map<String, Long> reasons = new LinkedHashMap<>();
    private long readCount;

    /** Records a final write and whether it succeeded. */
    public synchronized void settled(Hash id, boolean succeeded) {
        finalIds.add(id);
        if (!succeeded) {
            reverted.add(id);
        }
    }

    /** Records a permanently rejected write. */
    public synchronized void rejected(Hash id) {
        rejected.add(id);
    }

    /** Records that the outcome of a write is unknown. */
    public synchronized void indeterminate(Hash id) {
        indeterminate.add(id);
    }

    /** Records a read result. */
    public synchronized void recordRead(Query<?> query, ControlResponse.Value value) {
        CompletedRead read = new CompletedRead(query, value.height(), value.encoded());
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

    /** Counts an anomaly for the report. */
    synchronized void note(String what) {
        if (reasons.size() < MAX_NOTES || reasons.containsKey(what)) {
            reasons.merge(what, 1L, Long::sum);
        }
    }

    /** The ids of all writes that were reported as final, whether they succeeded or not. */
    public synchronized IdSet finalIds() {
        return finalIds;
    }

    /** The ids of the finalised writes that failed. */
    public synchronized IdSet revertedIds() {
        return reverted;
    }

    /** The ids of all rejected writes. */
    public synchronized IdSet rejectedIds() {
        return rejected;
    }

    /** The ids of all writes with an unknown outcome. */
    public synchronized IdSet indeterminateIds() {
        return indeterminate;
    }

    /** The sampled reads, in no particular order. */
    public synchronized List<CompletedRead> reads() {
        return List.copyOf(reads);
    }

    /** Returns the anomalies and their counts. */
    public synchronized Map<String, Long> notes() {
        return new LinkedHashMap<>(reasons);
    }
}
