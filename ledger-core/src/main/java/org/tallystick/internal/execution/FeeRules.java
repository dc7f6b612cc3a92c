package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.Map;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.fees.FeesContract.Tariff;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;

/** Reads the state of the contract {@code fees}. */
public final class FeeRules {
    private FeeRules() {}

    /** The first state of the contract {@code fees}. */
    public static Map<Bytes, Bytes> first(Economy economy, long timestamp) {
        StateValue<Tariff> row = BuiltInContracts.FEES.tariff();
        Tariff first = new Tariff(FeesContract.asset(economy), economy.fees(), Instant.ofEpochMilli(timestamp), 0);
        return Map.of(row.stateKey(), row.encode(first));
    }

    static Tariff tariff(StateReads state) {
        return BuiltInContracts.FEES.tariff().get(state.of(FeesContract.ID)).orElseThrow();
    }
}
