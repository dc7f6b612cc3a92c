package org.tallystick.testkit;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Contract;

/**
 * Makes a bench that runs contracts once and from the test's own classes, which takes half the time. It is for tests of what stands on
 * contracts; these have their own tests, under the brake.
 */
public final class PlainBench {
    private PlainBench() {}

    /** With these contracts and the built-in ones. */
    public static ContractBench of(List<Contract<?>> contracts) {
        return new ContractBench(Optional.empty(), new BenchContracts(contracts, /* loadsCode= */ false));
    }
}
