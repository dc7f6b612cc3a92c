package org.tallystick.projection;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;

/** A contract that fails the code check because it reads the system clock. */
public final class ClockPets extends RecordContract {
    /** Answers the time. */
    public record Feed() implements Call<Long> {}

    public ClockPets() {
        super("feeding", 1);
        call(Feed.class, (feed, context) -> System.currentTimeMillis());
    }
}
