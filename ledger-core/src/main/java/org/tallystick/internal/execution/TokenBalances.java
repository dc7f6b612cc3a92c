package org.tallystick.internal.execution;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.Holding;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Direct access to native token balances, without calling the {@code token} contract. The balances add up to the supply, so no
 * sum overflows.
 */
public record TokenBalances(Hash asset) {
    /** The state key of the tariff, which names the native token. */
    public static final HashedKey TARIFF = HashedKey.of(
            StateKey.of(FeesContract.ID, BuiltInContracts.fees().tariff().stateKey()));

    /** Reads the tariff. Requires a ledger with an economy. */
    public static FeesContract.Tariff tariff(StateReads state) {
        return BuiltInContracts.fees()
                .tariff()
                .get(key -> Optional.ofNullable(state.get(TARIFF)))
                .orElseThrow();
    }

    /** Requires a ledger with an economy. */
    public static TokenBalances of(StateReads state) {
        return new TokenBalances(tariff(state).asset());
    }

    /** Returns the initial state of the {@code token} contract, in which the given positive balances are the entire supply. */
    static Map<Bytes, Bytes> initialState(Hash asset, String symbol, Map<AccountId, Amount> balances) {
        TokenContract token = BuiltInContracts.token();
        Map<Bytes, Bytes> rows = new HashMap<>();
        balances.forEach((account, amount) -> rows.put(
                token.balances().stateKey(new Holding(asset, account)),
                token.balances().encode(amount)));
        Amount supply = balances.values().stream().reduce(Amount.ZERO, Amount::plus);
        rows.put(
                token.assets().stateKey(asset),
                token.assets().encode(new TokenContract.Asset(FeesContract.ACCOUNT, symbol, supply)));
        return rows;
    }

    /** The state key of an account's balance. */
    public HashedKey keyOf(AccountId account) {
        return HashedKey.of(StateKey.of(
                TokenContract.ID, BuiltInContracts.token().balances().stateKey(new Holding(asset, account))));
    }

    public Amount get(StateReads state, AccountId account) {
        return get(state, keyOf(account));
    }

    /** Reads the balance for a key returned by {@link #keyOf}. */
    public static Amount get(StateReads state, HashedKey key) {
        Bytes stored = state.get(key);
        try {
            return stored == null
                    ? Amount.ZERO
                    : BuiltInContracts.token().balances().decode(stored);
        } catch (MalformedException e) {
            throw new IllegalStateException("the state holds a balance that cannot be read", e);
        }
    }

    /** Returns the changes of a transfer. Throws {@link Amount.OutOfRangeException} if the source balance is insufficient. */
    StateOverlay move(StateReads before, AccountId from, AccountId to, Amount amount) {
        StateOverlay state = new StateOverlay(before);
        debit(state, keyOf(from), amount);
        credit(state, keyOf(to), amount);
        return state;
    }

    public static void debit(StateOverlay state, HashedKey key, Amount amount) {
        set(state, key, get(state, key).minus(amount));
    }

    public static void credit(StateOverlay state, HashedKey key, Amount amount) {
        set(state, key, get(state, key).plus(amount));
    }

    private static void set(StateOverlay state, HashedKey key, Amount balance) {
        if (balance.isZero()) {
            state.delete(key);
        } else {
            state.put(key, BuiltInContracts.token().balances().encode(balance));
        }
    }
}
