package org.tallystick.examples.market;

import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.examples.market.HostileContract.Step;

/** The call of a {@link HostileContract}. A call's class selects its contract, so each accomplice has its own. */
public interface Script {
    List<Step> steps();

    static Call<Void> of(long index, List<Step> steps) {
        return switch ((int) index) {
            case 0 -> new Run0(steps);
            case 1 -> new Run1(steps);
            case 2 -> new Run2(steps);
            case 3 -> new Run3(steps);
            case 4 -> new Run4(steps);
            case 5 -> new Run5(steps);
            default -> new Run6(steps);
        };
    }

    record Run0(List<Step> steps) implements Call<Void>, Script {}

    record Run1(List<Step> steps) implements Call<Void>, Script {}

    record Run2(List<Step> steps) implements Call<Void>, Script {}

    record Run3(List<Step> steps) implements Call<Void>, Script {}

    record Run4(List<Step> steps) implements Call<Void>, Script {}

    record Run5(List<Step> steps) implements Call<Void>, Script {}

    record Run6(List<Step> steps) implements Call<Void>, Script {}
}
