package org.tallystick.spring;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;

/** A contract that announces every call. */
public final class Bell extends RecordContract {
    public record Ring(long number) implements Call<Void> {}

    public record Rung(long number) implements Event {}

    public Bell() {
        super("bell", 1);
        voidCall(Ring.class, (ring, context) -> context.emit(new Rung(ring.number())));
    }
}
