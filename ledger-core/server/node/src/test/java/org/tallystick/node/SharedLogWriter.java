package org.tallystick.node;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.model.AccountId;

/** A contract that uses a record of protocol 3. */
public final class SharedLogWriter extends RecordContract {
    public record Join(AccountId owner) implements Call<Void> {}

    public SharedLogWriter() {
        super("writer", 1);
        voidCall(Join.class, (join, context) -> context.call(new LogContract.AcceptOwner("kept", join.owner())));
    }
}
