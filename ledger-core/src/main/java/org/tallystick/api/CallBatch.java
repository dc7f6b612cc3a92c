package org.tallystick.api;

import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract;

/**
 * Several calls that an {@link AccountClient} executes atomically, in one transaction. They run in order, and each sees the
 * changes of earlier calls. If one reverts, {@link RevertedException#call()} returns its index.
 *
 * @param calls 1 to {@link BatchContract#MAX_CALLS}, of any contracts
 */
public record CallBatch(List<? extends Call<?>> calls) implements Call<BatchContract.Results> {
    /** Copies the list, and rejects a nested batch. */
    public CallBatch {
        calls = List.copyOf(calls);
        if (calls.stream().anyMatch(CallBatch.class::isInstance)) {
            throw new IllegalArgumentException("a batch cannot contain a batch; list its calls directly");
        }
    }

    /** Returns a batch of the given calls. */
    public static CallBatch of(Call<?>... calls) {
        return new CallBatch(List.of(calls));
    }
}
