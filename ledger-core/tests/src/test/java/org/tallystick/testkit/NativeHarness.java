package org.tallystick.testkit;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Contract;
import org.tallystick.model.Genesis;

/** Creates test harnesses for contracts in the core's packages. No node would load those, so they run uninstrumented. */
public final class NativeHarness {
    private NativeHarness() {}

    public static ContractTestHarness of(Contract<?>... contracts) {
        return new ContractTestHarness(Optional.empty(), new HarnessContracts(List.of(contracts), false));
    }

    public static ContractTestHarness of(Genesis genesis, Contract<?>... contracts) {
        return new ContractTestHarness(Optional.of(genesis), new HarnessContracts(List.of(contracts), false));
    }
}
