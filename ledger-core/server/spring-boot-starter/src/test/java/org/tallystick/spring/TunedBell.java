package org.tallystick.spring;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;

/** The second version of {@link Bell}, as the governors release it. */
public final class TunedBell extends RecordContract {
    public record Ring(long number) implements Call<Void> {}

    public record Tuned(long number, long hertz) implements Event {}

    public TunedBell() {
        super("bell", 2);
        voidCall(Ring.class, (ring, context) -> context.emit(new Tuned(ring.number(), 440)));
    }
}
