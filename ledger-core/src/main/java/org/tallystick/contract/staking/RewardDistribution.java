package org.tallystick.contract.staking;

import java.math.BigInteger;
import java.math.RoundingMode;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.Delegation;
import org.tallystick.contract.staking.StakingRecords.Earnings;
import org.tallystick.contract.staking.StakingRecords.Position;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/**
 * Distributes rewards to candidates and their delegators. A reward only increases the candidate's reward-per-share accumulator,
 * and a delegator is owed its shares times the increase since its last payout. A round therefore costs the same for any number
 * of delegators. Every division rounds down, so claims never exceed credits.
 */
record RewardDistribution(StakingTables tables) {
    /** Since there are fewer than 2⁶³ shares, a round loses less than one unit to rounding. */
    private static final int FRACTION_BITS = 64;

    private static final Earnings NONE = new Earnings(Bytes.EMPTY, Amount.ZERO, Amount.ZERO, Amount.ZERO);

    Earnings of(StateReader state, AccountId operator) {
        return tables.earnings().get(state, operator).orElse(NONE);
    }

    /** Splits a reward between the operator's commission and the shares. If there are no shares, the operator receives all of it. */
    void credit(CallContext context, AccountId operator, int commissionPercent, Amount reward) {
        Earnings before = of(context, operator);
        Amount shares = tables.pool(context, operator).shares();
        Amount commission = shares.isZero() ? reward : reward.times(commissionPercent, 100, RoundingMode.DOWN);
        Amount shared = reward.minus(commission);
        BigInteger rise = shared.isZero()
                ? BigInteger.ZERO
                : BigInteger.valueOf(shared.units())
                        .shiftLeft(FRACTION_BITS)
                        .divide(BigInteger.valueOf(shares.units()));
        long headroom = Amount.UNLIMITED.minus(before.earned()).units();
        Earnings after = new Earnings(
                Bytes.wrap(number(before.perShare()).add(rise).toByteArray()),
                before.unclaimed().plus(shared),
                before.commission().plus(commission),
                before.earned().plus(Amount.of(Math.min(reward.units(), headroom))));
        tables.earnings().put(context, operator, after);
    }

    static Amount owed(Delegation delegation, Earnings earnings) {
        BigInteger rise = number(earnings.perShare()).subtract(number(delegation.paidPerShare()));
        BigInteger shares = BigInteger.valueOf(delegation.shares().units());
        return Amount.of(rise.multiply(shares).shiftRight(FRACTION_BITS).longValueExact());
    }

    private static BigInteger number(Bytes bytes) {
        return new BigInteger(1, bytes.toArray());
    }

    /**
     * Sets a delegation's shares after the candidate's pool was updated. When the last share leaves, the rounding remainder
     * becomes commission.
     *
     * @return the payout now due to the delegator: accrued rewards, and an operator's commission
     */
    Amount settle(CallContext context, Position position, Amount shares) {
        Earnings before = of(context, position.operator());
        Amount due = tables.delegations()
                .get(context, position)
                .map(delegation -> owed(delegation, before))
                .orElse(Amount.ZERO);
        Amount unclaimed = before.unclaimed().minus(due);
        Amount commission = before.commission();
        if (tables.pool(context, position.operator()).shares().isZero()) {
            commission = commission.plus(unclaimed);
            unclaimed = Amount.ZERO;
        }
        if (position.delegator().equals(position.operator())) {
            due = due.plus(commission);
            commission = Amount.ZERO;
        }
        tables.earnings()
                .put(
                        context,
                        position.operator(),
                        new Earnings(before.perShare(), unclaimed, commission, before.earned()));
        if (shares.isZero()) {
            tables.delegations().remove(context, position);
        } else {
            tables.delegations().put(context, position, new Delegation(shares, before.perShare()));
        }
        return due;
    }
}
