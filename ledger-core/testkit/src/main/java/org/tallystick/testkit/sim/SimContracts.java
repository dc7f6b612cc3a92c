package org.tallystick.testkit.sim;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.ContractFingerprint;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.model.ContractId;
import org.tallystick.testkit.MockVerifier;

/** The contracts of simulated ledgers. */
public final class SimContracts {
    /** The highest version of {@link SimCounter}. */
    public static final int LAST_VERSION = 3;

    private static final List<SimCounter> COUNTERS = IntStream.rangeClosed(1, LAST_VERSION)
            .mapToObj(version -> new SimCounter(new SimCounter.Settings(version)))
            .toList();
    private static final List<RecordContract> FIRST = Stream.concat(
                    BuiltInContracts.with(new GovernanceContract()).stream(), Stream.of(counter(1)))
            .toList();
    private static final ContractSet CALLED = ContractSet.of(FIRST, new MockVerifier());

    private SimContracts() {}

    static SimCounter counter(int version) {
        return COUNTERS.get(version - 1);
    }

    /** What a node of a closed network has beside the contracts for tokens and governance. */
    static List<RecordContract> further(boolean upToDate) {
        return Stream.concat(FIRST.stream(), COUNTERS.stream().skip(upToDate ? 1 : LAST_VERSION))
                .filter(contract -> !(contract instanceof TokenContract || contract instanceof GovernanceContract))
                .toList();
    }

    /** The release of a version of the counter. */
    public static Release release(int version, long height) {
        SimCounter counter = counter(version);
        return new Release(
                counter.id().name(),
                version,
                ContractFingerprint.of(counter),
                Sha256.hash(counter.ref().schema()),
                height);
    }

    /** A call of a built-in contract or of the counter. */
    public static EncodedCall encode(Call<?> call) {
        return EncodedCall.of(CALLED.of(call.getClass()).codec(), call);
    }

    static ContractCodec codec(ContractId contract) {
        return CALLED.find(contract).flatMap(Contract::asRecords).orElseThrow().codec();
    }
}
