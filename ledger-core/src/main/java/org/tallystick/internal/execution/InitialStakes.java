package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/** Builds the initial state of the {@code staking} contract. Its tables have indexes, so the contract writes it as in a call. */
public final class InitialStakes {
    private InitialStakes() {}

    /** Builds the initial staking state. The genesis must have staking enabled. */
    public static Map<HashedKey, Optional<Bytes>> of(Genesis genesis) {
        Transaction none = Transaction.builder(Hash.ZERO, StakingContract.ACCOUNT)
                .laneAndSequence(0, 0)
                .validUntil(Instant.EPOCH)
                .call(StakingContract.ID, Bytes.EMPTY)
                .build();
        StateOverlay state = new StateOverlay(key -> null);
        ResourceMeter unlimited = new ResourceMeter(Long.MAX_VALUE);
        BlockState noParent = null; // the contract reads only its own state and the time
        BuiltInContracts.staking()
                .initialize(
                        genesis,
                        new ContractCallContext(
                                ContractSet.NONE,
                                Hash.ZERO,
                                none,
                                noParent,
                                genesis.timestamp(),
                                state,
                                unlimited,
                                new StateKeys.Hasher()));
        return state.changes();
    }
}
