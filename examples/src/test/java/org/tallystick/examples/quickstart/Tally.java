package org.tallystick.examples.quickstart;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;

/** Counts items. */
public final class Tally extends RecordContract {
    public record Count(String item) implements Call<Long> {}

    private final StateMap<String, Long> totals = table("totals", String.class, Long.class);

    public Tally() {
        super("tally", 1);
        call(Count.class, (count, context) -> totals.update(context, count.item(), 0L, n -> n + 1));
    }
}
