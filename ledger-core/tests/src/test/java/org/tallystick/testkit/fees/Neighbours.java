package org.tallystick.testkit.fees;

import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;

/** Contracts that use the records of others. */
public final class Neighbours {
    private Neighbours() {}

    /** Asks {@link Fee}. */
    public static final class Asking extends RecordContract {
        /** The total of the fees. */
        public record Fees() implements Query<Long> {}

        public Asking() {
            super("asking", 1);
            query(Fees.class, (fees, state) -> state.query(new Fee.Total()));
        }
    }

    /** Also handles one of the queries of {@link Fee}. */
    public static final class Namesake extends RecordContract {
        public Namesake() {
            super("namesake", 1);
            query(Fee.Total.class, (total, state) -> 0L);
        }
    }
}
