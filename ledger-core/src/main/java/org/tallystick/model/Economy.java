package org.tallystick.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.support.Experimental;

/**
 * The fee token of a ledger, and its initial fee terms. The token is an asset of the contract {@code token} whose issuer has no
 * keys, so its supply is fixed by the genesis, minus what is burned. It has no decimals.
 *
 * @param symbol an upper-case letter followed by at most 31 of A-Z, 0-9, '.', '-'
 * @param balances 1 to {@link #MAX_BALANCES} initial balances, at most 2⁶³ − 1 in total; sorted by account
 * @param fees the initial terms; governors can change them
 * @param staking present under proof of stake, where fees reward the validators
 */
@Experimental
public record Economy(String symbol, List<FirstBalance> balances, FeeTerms fees, Optional<Staking> staking) {
    /** The maximum number of initial balances. */
    public static final int MAX_BALANCES = 10_000;

    /** Enough for the largest call under the default parameters, at five times the minimum price. */
    private static final long DEFAULT_LIMIT_UNITS = 10_000_000;

    /** An account's genesis allocation; must be positive. */
    public record FirstBalance(AccountId account, Amount amount) {
        public FirstBalance {
            Objects.requireNonNull(account, "account");
            if (amount.isZero()) {
                throw new IllegalArgumentException("an initial balance must be positive; omit " + account);
            }
        }
    }

    /**
     * The parameters of the dynamic base price. Block usage adds to a backlog, which drains at the target rate in block time.
     * The price is {@code minPrice} without a backlog, and doubles with each {@code doublingMs} of backlog.
     *
     * @param minPrice the base price of one unit without a backlog, in the token's smallest units; at least 1
     * @param maxPrice the maximum base price, at which only tips determine priority; from {@code minPrice} to {@link #MAX_PRICE}
     * @param unitsPerByte the units that a byte of a signed transaction counts as; 1 to 1,000
     * @param targetUnitsPerSecond the load under which the price stays as it is; 1 to 10¹². Set it below the
     *     validators' execution capacity
     * @param doublingMs the time in which the price doubles under twice the target, and halves without load; 1 ms to a day
     */
    public record FeeTerms(long minPrice, long maxPrice, int unitsPerByte, long targetUnitsPerSecond, long doublingMs) {
        /** The maximum price or tip per unit. */
        public static final long MAX_PRICE = 1_000_000_000_000L;

        /** A transfer costs about 1,500 at the minimum price, which applies up to about 1,300 transfers per second. */
        public static final FeeTerms DEFAULT = new FeeTerms(1, 1_000_000, 4, 2_000_000, 10_000);

        public FeeTerms {
            requireWithin("the minimum price", minPrice, 1, MAX_PRICE);
            requireWithin("the maximum price", maxPrice, minPrice, MAX_PRICE);
            requireWithin("the units per byte", unitsPerByte, 1, 1_000);
            requireWithin("the target in units per second", targetUnitsPerSecond, 1, 1_000_000_000_000L);
            requireWithin("the doubling time in ms", doublingMs, 1, 86_400_000);
        }

        private static void requireWithin(String what, long value, long min, long max) {
            if (value < min || value > max) {
                throw new IllegalArgumentException(what + " must be from " + min + " to " + max + ", not " + value);
            }
        }
    }

    /**
     * A genesis validator's operator and stake. The stake is bonded at genesis and counts towards the supply.
     *
     * @param commissionPercent the operator's percentage of the validator's rewards, 0 to 100
     */
    public record InitialStake(AccountId operator, Amount stake, int commissionPercent) {
        public InitialStake {
            Objects.requireNonNull(operator, "operator");
            Objects.requireNonNull(stake, "stake");
            FeeTerms.requireWithin("a commission in percent", commissionPercent, 0, 100);
        }
    }

    /**
     * The staking terms and the initial stakes.
     *
     * @param initialStakes one for each validator of the genesis, in their order; each with another operator, and with the
     *     minimum stake
     */
    public record Staking(StakingTerms terms, List<InitialStake> initialStakes) {
        public Staking {
            initialStakes = List.copyOf(initialStakes);
            FeeTerms.requireWithin("the number of initial stakes", initialStakes.size(), 1, terms.maxValidators());
            if (initialStakes.stream().map(InitialStake::operator).distinct().count() < initialStakes.size()) {
                throw new IllegalArgumentException("each validator needs an operator of its own");
            }
            for (InitialStake initialStake : initialStakes) {
                FeeTerms.requireWithin(
                        "an initial stake",
                        initialStake.stake().units(),
                        terms.minStake().units(),
                        Long.MAX_VALUE);
            }
        }

        /** Returns the voting powers derived from the initial stakes. */
        public List<Long> powers() {
            return ValidatorSet.powersFor(initialStakes.stream()
                    .map(initialStake -> initialStake.stake().units())
                    .toList());
        }

        /** Throws {@link IllegalArgumentException} unless this is a valid initial configuration for a proof-of-stake ledger. */
        void requireFits(LedgerConfig first) {
            if (first.governance().isEmpty()) {
                throw new IllegalArgumentException("a ledger with stake needs governors, who upgrade and recover it");
            }
            if (!first.validators().powers().equals(powers())) {
                throw new IllegalArgumentException(
                        "each validator needs an initial stake, and a power that follows from its" + " stake: "
                                + powers() + ", not " + first.validators().powers());
            }
            terms.requireFits(first);
        }
    }

    /** Checks the bounds, and sorts the balances. */
    public Economy {
        Objects.requireNonNull(fees, "fees");
        if (!symbol.matches("[A-Z][A-Z0-9.-]{0,31}")) {
            throw new IllegalArgumentException("a symbol is an upper-case letter followed by at most 31 of A-Z, 0-9,"
                    + " '.', '-'; this is not: " + TextBounds.quoted(symbol, 32));
        }
        if (balances.isEmpty() || balances.size() > MAX_BALANCES) {
            throw new IllegalArgumentException(
                    "an economy has 1 to " + MAX_BALANCES + " initial balances, not " + balances.size());
        }
        balances = balances.stream()
                .sorted(Comparator.comparing(FirstBalance::account))
                .toList();
        long remaining = Long.MAX_VALUE;
        for (int i = 0; i < balances.size(); i++) {
            FirstBalance balance = balances.get(i);
            if (i > 0 && balances.get(i - 1).account().equals(balance.account())) {
                throw new IllegalArgumentException("account " + balance.account() + " has two initial balances");
            }
            remaining -= balance.amount().units();
            if (remaining < 0) {
                throw new IllegalArgumentException("the initial balances add up to more than " + Long.MAX_VALUE);
            }
        }
        for (InitialStake initialStake : staking.map(Staking::initialStakes).orElse(List.of())) {
            remaining -= initialStake.stake().units();
            if (remaining < 0) {
                throw new IllegalArgumentException("balances and stakes add up to more than " + Long.MAX_VALUE);
            }
        }
    }

    /** An economy without staking. */
    public Economy(String symbol, List<FirstBalance> balances, FeeTerms fees) {
        this(symbol, balances, fees, Optional.empty());
    }

    /** An economy with the {@linkplain FeeTerms#DEFAULT default terms}. */
    public static Economy of(String symbol, Map<AccountId, Amount> balances) {
        List<FirstBalance> all = new ArrayList<>();
        balances.forEach((account, amount) -> all.add(new FirstBalance(account, amount)));
        return new Economy(symbol, all, FeeTerms.DEFAULT);
    }

    /** Returns a copy with other fee terms. */
    public Economy withFees(FeeTerms terms) {
        return new Economy(symbol, balances, terms, staking);
    }

    /** Returns a copy with proof of stake; see {@link Staking}. */
    public Economy withStaking(StakingTerms terms, List<InitialStake> initialStakes) {
        return new Economy(symbol, balances, fees, Optional.of(new Staking(terms, initialStakes)));
    }

    /**
     * Returns a client's default maximum fee per transaction: ten million units at the initial minimum price. It depends only
     * on the genesis, so no node can raise it.
     */
    public Amount defaultFeeLimit() {
        return Amount.of(Math.min(fees.minPrice(), Long.MAX_VALUE / DEFAULT_LIMIT_UNITS) * DEFAULT_LIMIT_UNITS);
    }
}
