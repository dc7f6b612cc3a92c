package org.tallystick.testkit;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Contract;
import org.tallystick.model.Genesis;

/** Makes benches for contracts that stand in the core's packages. No node would load those, so they run as they are. */
public final class NativeBench {
    private NativeBench() {}

    public static ContractBench of(Contract<?>... contracts) {
        return new ContractBench(Optional.empty(), new BenchContracts(List.of(contracts), false));
    }

    public static ContractBench of(Genesis genesis, Contract<?>... contracts) {
        return new ContractBench(Optional.of(genesis), new BenchContracts(List.of(contracts), false));
    }
}
