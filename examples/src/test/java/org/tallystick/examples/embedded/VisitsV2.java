package org.tallystick.examples.embedded;

import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.model.Amount;

/** Version 2 of {@link Visits}, which also counts groups. It reads the records of version 1, and converts them step by step. */
public final class VisitsV2 extends RecordContract {
    /** As in version 1. */
    public record Visit(long pool) implements Call<Void> {}

    /** Counts a group. */
    public record GroupVisit(long pool, Amount people) implements Call<Void> {}

    /** Converts the next ten pools, and answers whether more are left; any account may send it. */
    public record Convert() implements Call<Boolean> {}

    /** As in version 1. */
    public record VisitorsOf(long pool) implements Query<Long> {}

    /** What the state holds of a pool: the record of version 1, or the new one. */
    public sealed interface Pool {}

    /** As in version 1. */
    public record Count(long visitors) implements Pool {}

    /** The new record. */
    public record Counts(long visitors, long groups) implements Pool {}

    /** The number of the version. */
    public record Settings(int version) {}

    private final StateMap<Long, Pool> pools = table("pools", Long.class, Pool.class);
    private final StateValue<Long> convertedUpTo = value("convertedUpTo", Long.class);

    /** The rule for each call and query. */
    public VisitsV2() {
        this(new Settings(2));
    }

    /** The same rules under another number. */
    public VisitsV2(Settings settings) {
        super("visits", settings.version(), settings);
        voidCall(Visit.class, (visit, context) -> add(context, visit.pool(), 1, 0));
        voidCall(
                GroupVisit.class,
                (visit, context) -> add(context, visit.pool(), visit.people().units(), 1));
        call(Convert.class, this::convert);
        query(VisitorsOf.class, (of, state) -> read(state, of.pool()).visitors());
    }

    private Counts read(StateReader state, long pool) {
        Pool stored = pools.get(state, pool).orElse(new Count(0));
        return stored instanceof Count old ? new Counts(old.visitors(), 0) : (Counts) stored;
    }

    private void add(CallContext context, long pool, long visitors, long groups) {
        Counts old = read(context, pool);
        pools.put(context, pool, new Counts(Math.addExact(old.visitors(), visitors), old.groups() + groups));
    }

    private boolean convert(Convert step, CallContext context) {
        var all = pools.entries(context);
        var next = convertedUpTo.get(context).map(all::after).orElse(all).first(10);
        for (var entry : next) {
            pools.put(context, entry.key(), read(context, entry.key()));
            convertedUpTo.set(context, entry.key());
        }
        return next.size() == 10;
    }
}
