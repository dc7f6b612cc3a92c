package org.tallystick.testkit;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Contract;

/**
 * Creates a harness that runs contracts once, from the test's own classes, which halves the run time. For testing code built on
 * contracts; the contracts have their own tests, with the execution limiter.
 */
public final class PlainHarness {
    private PlainHarness() {}

    /** With these contracts and the built-in ones. */
    public static ContractTestHarness of(List<Contract<?>> contracts) {
        return new ContractTestHarness(Optional.empty(), new HarnessContracts(contracts, /* loadsCode= */ false));
    }
}
