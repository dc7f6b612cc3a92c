package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.fees.FeesContract.AllowanceUse;
import org.tallystick.contract.fees.FeesContract.Tariff;
import org.tallystick.contract.members.Payer;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Validates transaction fees on a ledger with an economy. A transaction without a fee is valid only for a reserved
 * {@link Payer}, within that payer's allowance. Thread-safe.
 */
public final class FeeRules {
    static final HashedKey TARIFF = HashedKey.of(
            StateKey.of(FeesContract.ID, BuiltInContracts.fees().tariff().stateKey()));

    /**
     * Extra allowance reserved for readiness announcements. Others can front-run a validator's remaining staking calls so that they
     * fail, and must not be able to get it suspended that way.
     */
    private static final long UNITS_TO_ANNOUNCE = AllowanceUse.UNITS_PER_DAY / 10;

    /** The prices for one block, or for the current time. */
    public record Prices(Tariff tariff, Instant time, long basePrice) {
        /** Returns the prices in a state at the given block timestamp. */
        public static Prices of(StateReads state, long time) {
            Tariff tariff = FeeRules.tariff(state);
            Instant at = Instant.ofEpochMilli(time);
            return new Prices(tariff, at, tariff.priceAt(at));
        }

        /** Returns the chargeable units for the given resource usage and encoded size. */
        public long units(long resources, int size) {
            return Fee.units(resources, (long) size * tariff.terms().unitsPerByte());
        }

        /** The state key of an account's balance. */
        public HashedKey balanceKey(AccountId account) {
            return new TokenBalances(tariff.asset()).keyOf(account);
        }
    }

    /** The result of validating a transaction's fee. */
    public sealed interface Charge {
        /** The transaction cannot currently be included. */
        record Rejected(Violation violation) implements Charge {}

        /** The transaction is free, and is charged to the allowance under a state key. */
        record Free(HashedKey allowance, long unitsUsed) implements Charge {}

        /** The payer's balance, under a state key, covers the current maximum cost. */
        record Covered(HashedKey key, Amount balance, Amount ceiling) implements Charge {}
    }

    private final PayerResolver payers;

    FeeRules(PayerResolver payers) {
        this.payers = payers;
    }

    /** Returns the initial state of the {@code fees} contract. */
    public static Map<Bytes, Bytes> initialState(Economy economy, long timestamp) {
        Tariff first = new Tariff(FeesContract.asset(economy), economy.fees(), Instant.ofEpochMilli(timestamp), 0);
        return Map.of(TARIFF.key().key(), BuiltInContracts.fees().tariff().encode(first));
    }

    static Tariff tariff(StateReads state) {
        return BuiltInContracts.fees()
                .tariff()
                .get(key -> Optional.ofNullable(state.get(TARIFF)))
                .orElseThrow();
    }

    /** Returns the violation for offering a fee on a ledger without fees. */
    public static Violation needlessFee() {
        return new Violation.NeedlessFee("this ledger has no fees; send the transaction without one");
    }

    /** Validates the fee of a transaction of the given encoded size. Reads one balance if the transaction offers a fee. */
    public Charge assess(Transaction body, int size, Prices prices, StateReads state) {
        if (body.fee().isEmpty()) {
            return assessFree(body, prices.time(), state);
        }
        Fee fee = body.fee().get();
        Amount ceiling = Fee.cost(prices.basePrice() + fee.tip(), prices.units(body.resourceLimit(), size));
        if (fee.max().compareTo(ceiling) < 0) {
            return underpaid("it offers at most " + fee.max() + ", but can cost " + ceiling + " at the base price of "
                    + prices.basePrice() + "; offer more, lower its resource limit, or wait for a lower price");
        }
        HashedKey key = prices.balanceKey(body.feePayer());
        Amount balance = TokenBalances.get(state, key);
        if (balance.compareTo(ceiling) < 0) {
            return new Charge.Rejected(new Violation.Unpaid(
                    "its payer has " + balance + ", but the fee can be " + ceiling
                            + "; get more of the ledger's token, or a sponsor",
                    true));
        }
        return new Charge.Covered(key, balance, ceiling);
    }

    private Charge assessFree(Transaction body, Instant time, StateReads state) {
        Payer payer = payers.of(body, state, time.toEpochMilli());
        if (!payer.isReserved()) {
            return underpaid("transactions pay a fee on this ledger, and this one offers none");
        }
        Hash party = payer.account()
                .map(AccountId::hash)
                .orElseGet(() -> Sha256.hash(Bytes.utf8("tallystick/allowance " + payer.organisation())));
        StateMap<Hash, AllowanceUse> allowances = BuiltInContracts.fees().allowances();
        long used = allowances
                .get(state.of(FeesContract.ID), party)
                .map(use -> use.unitsAt(time))
                .orElse(0L);
        return used < AllowanceUse.UNITS_PER_DAY + (PayerResolver.isReadinessAnnouncement(body) ? UNITS_TO_ANNOUNCE : 0)
                ? new Charge.Free(HashedKey.of(StateKey.of(FeesContract.ID, allowances.stateKey(party))), used)
                : underpaid("its sender's allowance for free calls is used up; offer a fee, or wait for the refill");
    }

    private static Charge underpaid(String message) {
        return new Charge.Rejected(new Violation.Unpaid(message, false));
    }
}
