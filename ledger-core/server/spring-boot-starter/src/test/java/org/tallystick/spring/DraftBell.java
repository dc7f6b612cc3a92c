package org.tallystick.spring;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;

/** A draft of {@link TunedBell} that is never released. Its event has the same fields in another order. */
public final class DraftBell extends RecordContract {
    public record Ring(long number) implements Call<Void> {}

    public record Tuned(long hertz, long number) implements Event {}

    public DraftBell() {
        super("bell", 2);
        voidCall(Ring.class, (ring, context) -> context.emit(new Tuned(440, ring.number())));
    }
}
