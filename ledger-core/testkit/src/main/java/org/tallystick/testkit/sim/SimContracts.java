package org.tallystick.testkit.sim;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockVerifier;

/** The contracts of simulated ledgers. */
public final class SimContracts {
    /** The highest version of {@link SimCounter}. */
    public static final int LAST_VERSION = 3;

    /** Small enough that code is uploaded in several parts. */
    private static final int PART_BYTES = 2_048;

    private static final List<RecordContract> FIRST = Stream.concat(
                    BuiltInContracts.with(new GovernanceContract()).stream(), Stream.of(counter(1), new SimFiles()))
            .toList();
    private static final ContractSet CALLED = ContractSet.of(FIRST, new MockVerifier());

    private SimContracts() {}

    /** Packaged and loaded at first use, once for all nodes and runs: loaded code has no state. */
    private static final class Counters {
        static final List<ContractCode> CODE = IntStream.rangeClosed(1, LAST_VERSION)
                .mapToObj(version -> LedgerGovernance.codeOf(counter(version)))
                .toList();
        static final Map<ContractCode, Contract<?>> LOADED =
                CODE.stream().collect(Collectors.toUnmodifiableMap(code -> code, LoadedCode::load));
    }

    private static SimCounter counter(int version) {
        return new SimCounter(new SimCounter.Settings(version));
    }

    /** The code of a version of the counter. */
    public static ContractCode code(int version) {
        return Counters.CODE.get(version - 1);
    }

    /** The contracts of a closed network, in addition to token and governance. */
    static List<RecordContract> additional() {
        return FIRST.stream()
                .filter(contract -> !(contract instanceof TokenContract
                        || contract instanceof GovernanceContract
                        || contract instanceof SimCounter))
                .toList();
    }

    /** The policy of an operator who consents to all released code, or only to what a governor approves. */
    static CodePolicy policy(boolean consents, AccountId governor) {
        return new CodePolicy(
                List.of(CALLED.of(SimCounter.Count.class)),
                Optional.of(governor),
                Set.of(),
                consents,
                SimContracts::load);
    }

    private static Contract<?> load(ContractCode code) {
        return Counters.LOADED.containsKey(code) ? Counters.LOADED.get(code) : LoadedCode.load(code);
    }

    /** The release of a version of the counter. */
    public static Release release(int version, long height) {
        return Release.of(code(version)).from(height);
    }

    /** The calls that upload the given code, in order. */
    public static List<RegistryContract.UploadPart> parts(ContractCode code) {
        Bytes encoded = code.encode();
        Hash hash = code.hash();
        return IntStream.iterate(0, offset -> offset < encoded.size(), offset -> offset + PART_BYTES)
                .mapToObj(offset -> new RegistryContract.UploadPart(
                        hash,
                        encoded.size(),
                        offset,
                        encoded.slice(offset, Math.min(PART_BYTES, encoded.size() - offset))))
                .toList();
    }

    /** Encodes a call to a built-in contract or the counter. */
    public static EncodedCall encode(Call<?> call) {
        return EncodedCall.of(CALLED.of(call.getClass()).codec(), call);
    }

    /** The codec of a contract that simulated clients call. */
    public static ContractCodec codec(ContractId contract) {
        return CALLED.find(contract).flatMap(Contract::asRecords).orElseThrow().codec();
    }
}
