package org.tallystick.benchmarks.cluster.workload;

import java.util.BitSet;
import java.util.Iterator;
import java.util.stream.IntStream;
import org.tallystick.contract.Call;

/** Creates numbered records in batches. */
final class Batches {
    private Batches() {}

    /** Builds the call that creates the records from {@code first} (inclusive) to {@code end} (exclusive). */
    interface Creator {
        Call<?> create(int first, int end);
    }

    /** Lazily returns one call for each batch with a missing record. */
    static Iterator<Call<?>> missing(BitSet existing, int records, int batch, Creator creator) {
        return IntStream.iterate(0, first -> first < records, first -> first + batch)
                .filter(first ->
                        first + existing.get(first, first + batch).nextClearBit(0) < Math.min(records, first + batch))
                .<Call<?>>mapToObj(first -> creator.create(first, Math.min(records, first + batch)))
                .iterator();
    }
}
