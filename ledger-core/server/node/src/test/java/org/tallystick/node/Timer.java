package org.tallystick.node;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.AccountId;

/** A contract for tests: it has one call that is due from the start, until it has been made. */
public final class Timer extends RecordContract {
    /** Notes its sender. */
    public record Ring() implements Call<Void> {}

    /** For a keeper. */
    public record Due(Instant now) implements Query<Optional<Ring>> {}

    /** The sender of {@link Ring}. */
    public record Ringer() implements Query<Optional<AccountId>> {}

    /** Another account has sent {@link Ring}. */
    public record NotTheKeeper() implements Reason {}

    private final StateValue<AccountId> ringer = value("ringer", AccountId.class);

    public Timer() {
        super("timer", 1);
        voidCall(Ring.class, (ring, context) -> {
            require(context.sender().equals(BatchContract.KEEPER), new NotTheKeeper());
            ringer.set(context, context.sender());
        });
        query(Due.class, (due, state) -> ringer.get(state).isEmpty() ? Optional.of(new Ring()) : Optional.empty());
        query(Ringer.class, (asked, state) -> ringer.get(state));
    }
}
