package org.tallystick;

import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;

/** A contract with settings. */
public final class Fee extends RecordContract {
    public record Settings(int percent) {}

    public record Percent() implements Query<Integer> {}

    public Fee(Settings settings) {
        super("fee", 1, settings);
        query(Percent.class, (ask, state) -> settings.percent());
    }
}
