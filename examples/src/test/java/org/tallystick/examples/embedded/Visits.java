package org.tallystick.examples.embedded;

import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;

/** Counts the visits to swimming pools: version 1. */
public final class Visits extends RecordContract {
    /** Counts a visit. */
    public record Visit(long pool) implements Call<Void> {}

    /** The number of visitors of a pool. */
    public record VisitorsOf(long pool) implements Query<Long> {}

    /** What the state holds of a pool. */
    public record Count(long visitors) {}

    private final StateMap<Long, Count> pools = table("pools", Long.class, Count.class);

    /** The rule for each call and query. */
    public Visits() {
        super("visits", 1);
        voidCall(
                Visit.class,
                (visit, context) ->
                        pools.update(context, visit.pool(), new Count(0), old -> new Count(old.visitors() + 1)));
        query(
                VisitorsOf.class,
                (of, state) -> pools.get(state, of.pool()).map(Count::visitors).orElse(0L));
    }
}
