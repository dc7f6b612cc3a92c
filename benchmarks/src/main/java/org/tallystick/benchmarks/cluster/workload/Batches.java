package org.tallystick.benchmarks.cluster.workload;

import java.util.BitSet;
import java.util.Iterator;
import java.util.stream.IntStream;
import org.tallystick.contract.Call;

/** Creates numbered records with one call for many. */
final class Batches {
    private Batches() {}

    /** Makes the call that creates the records from {@code first} up to, and without, {@code end}. */
    interface Creator {
        Call<?> create(int first, int end);
    }

    /** A call for each batch in which a record does not exist; each is made only when it is asked for. */
    static Iterator<Call<?>> missing(BitSet existing, int records, int batch, Creator creator) {
        return IntStream.iterate(0, first -> first < records, first -> first + batch)
                .filter(first ->
                        first + existing.get(first, first + batch).nextClearBit(0) < Math.min(records, first + batch))
                .<Call<?>>mapToObj(first -> creator.create(first, Math.min(records, first + batch)))
                .iterator();
    }
}
