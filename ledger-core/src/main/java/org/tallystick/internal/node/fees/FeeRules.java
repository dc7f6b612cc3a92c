package org.tallystick.internal.node.fees;

import java.time.Instant;
import org.tallystick.contract.Payer;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.fees.FeesContract.AllowanceUse;
import org.tallystick.contract.fees.FeesContract.Tariff;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.StakingCallRules;
import org.tallystick.internal.execution.TokenBalances;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Validates transaction fees on a ledger with an economy. A transaction without a fee is valid only for a reserved
 * {@link Payer}, within that payer's allowance. Thread-safe.
 */
final class FeeRules {
    /**
     * Extra allowance reserved for readiness announcements. Others can front-run a validator's remaining staking calls so that they
     * fail, and must not be able to get it suspended that way.
     */
    private static final long UNITS_TO_ANNOUNCE = AllowanceUse.UNITS_PER_DAY / 10;

    /** The prices for one block, or for the current time. */
    record Prices(Tariff tariff, Instant time, long basePrice) {
        /** Returns the prices in a state at the given block timestamp. */
        static Prices of(StateReads state, long time) {
            Tariff tariff = TokenBalances.tariff(state);
            Instant at = Instant.ofEpochMilli(time);
            return new Prices(tariff, at, tariff.priceAt(at));
        }

        /** Returns the chargeable units for the given resource usage and encoded size. */
        long units(long resources, int size) {
            return Fee.units(resources, (long) size * tariff.terms().unitsPerByte());
        }

        /** The state key of an account's balance. */
        HashedKey balanceKey(AccountId account) {
            return new TokenBalances(tariff.asset()).keyOf(account);
        }
    }

    /** The result of validating a transaction's fee. */
    sealed interface Assessment {
        /** The transaction cannot currently be included. */
        record Rejected(Violation violation) implements Assessment {}

        /** The transaction is free, and is charged to the allowance under a state key. */
        record Free(HashedKey allowance, long unitsUsed) implements Assessment {}

        /** The payer's balance, under a state key, covers the current maximum cost. */
        record Covered(HashedKey key, Amount balance, Amount ceiling) implements Assessment {}
    }

    private final PayerResolver payers;

    FeeRules(PayerResolver payers) {
        this.payers = payers;
    }

    /** Validates the fee of a transaction of the given encoded size. Reads one balance if the transaction offers a fee. */
    Assessment assess(Transaction body, int size, Prices prices, StateReads state) {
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
            return new Assessment.Rejected(new Violation.Unpaid(
                    "its payer has " + balance + ", but the fee can be " + ceiling
                            + "; get more of the ledger's token, or a sponsor",
                    true));
        }
        return new Assessment.Covered(key, balance, ceiling);
    }

    private Assessment assessFree(Transaction body, Instant time, StateReads state) {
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
        return used
                        < AllowanceUse.UNITS_PER_DAY
                                + (StakingCallRules.isReadinessAnnouncement(body) ? UNITS_TO_ANNOUNCE : 0)
                ? new Assessment.Free(HashedKey.of(StateKey.of(FeesContract.ID, allowances.stateKey(party))), used)
                : underpaid("its sender's allowance for free calls is used up; offer a fee, or wait for the refill");
    }

    private static Assessment underpaid(String message) {
        return new Assessment.Rejected(new Violation.Unpaid(message, false));
    }
}
