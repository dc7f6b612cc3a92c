package org.tallystick.contract.staking;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.Bonded;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.Claimed;
import org.tallystick.contract.staking.StakingRecords.Departure;
import org.tallystick.contract.staking.StakingRecords.Exit;
import org.tallystick.contract.staking.StakingRecords.NothingReleased;
import org.tallystick.contract.staking.StakingRecords.Pool;
import org.tallystick.contract.staking.StakingRecords.Position;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.TooFewShares;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.staking.StakingRecords.Unbonded;
import org.tallystick.contract.staking.StakingRecords.Unbonding;
import org.tallystick.contract.staking.StakingRecords.Withdraw;
import org.tallystick.contract.staking.StakingRecords.Withdrawn;
import org.tallystick.contract.staking.StakingRecords.WrongStanding;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;

/** Bonding, unbonding and payouts. There is no redelegation without unbonding, so stake cannot escape slashing. */
record StakeRules(StakingTables tables, CandidateRegistry registry, EraHistory eras, RewardDistribution rewards) {
    private static final int MAX_ERAS_PER_WITHDRAWAL = 64;

    void bond(Bond call, SystemContext context) throws ContractRevert {
        Standing standing = registry.require(context, call.operator()).standing();
        if (standing == Standing.CONVICTED || standing == Standing.RETIRED) {
            throw new ContractRevert(new WrongStanding(standing));
        }
        Position position = new Position(context.sender(), call.operator());
        context.moveTokens(context.sender(), StakingContract.ACCOUNT, call.amount());
        payRewards(position, addShares(position, call.amount(), context), context);
        context.emit(new Bonded(context.sender(), call.operator(), call.amount()));
    }

    /** Records tokens held by the contract as stake, one share each. Returns the rewards that are due. */
    Amount addShares(Position position, Amount amount, CallContext context) {
        tables.pools().update(context, position.operator(), Pool.EMPTY, new Pool(amount, amount)::plus);
        Amount due = rewards.settle(
                context, position, tables.shares(context, position).plus(amount));
        registry.rank(context, position.operator());
        return due;
    }

    void unbond(Unbond call, SystemContext context) throws ContractRevert {
        AccountId operator = call.operator();
        Candidate candidate = registry.require(context, operator);
        Position position = new Position(context.sender(), operator);
        Amount held = tables.shares(context, position);
        if (held.compareTo(call.shares()) < 0) {
            throw new ContractRevert(new TooFewShares(held));
        }
        Pool pool = tables.pool(context, operator);
        Pool leaving = pool.part(call.shares());
        tables.pools().put(context, operator, pool.minus(leaving));
        payRewards(position, rewards.settle(context, position, held.minus(call.shares())), context);
        registry.rank(context, operator);
        startUnbonding(position, candidate.validator().key(), leaving, context);
        context.emit(new Unbonded(context.sender(), operator, leaving.tokens()));
    }

    /** Moves stake into the candidate's unbonding pool for this era, which is slashable for offences up to the era's end. */
    private void startUnbonding(Position position, PublicKey key, Pool leaving, SystemContext context) {
        eras.settle(context);
        Optional<Long> seating = eras.latestEraOf(context, key);
        long latest = eras.latest(context).key();
        long era = seating.orElse(latest);
        if (seating.equals(Optional.of(latest))) {
            tables.stakeLeft().set(context, true);
        }
        tables.exits().update(context, new Exit(position.operator(), era), Pool.EMPTY, leaving::plus);
        Departure departure = new Departure(position.delegator(), position.operator(), era);
        Amount earlier = tables.unbondings()
                .get(context, departure)
                .map(Unbonding::shares)
                .orElse(Amount.ZERO);
        tables.unbondings()
                .put(
                        context,
                        departure,
                        new Unbonding(earlier.plus(leaving.shares()), context.timestamp(), seating.isPresent()));
    }

    Amount withdraw(Withdraw call, SystemContext context) throws ContractRevert {
        List<StateMap.Entry<Departure, Unbonding>> released = tables
                .unbondings()
                .entries(context)
                .under(context.sender(), call.operator())
                .first(MAX_ERAS_PER_WITHDRAWAL)
                .stream()
                .filter(entry -> releasedAt(context, entry)
                        .filter(time -> !context.timestamp().isBefore(time))
                        .isPresent())
                .toList();
        if (released.isEmpty()) {
            throw new ContractRevert(new NothingReleased());
        }
        Amount amount = Amount.ZERO;
        for (StateMap.Entry<Departure, Unbonding> entry : released) {
            amount = amount.plus(redeem(entry.key(), entry.value().shares(), context));
        }
        context.moveTokens(StakingContract.ACCOUNT, context.sender(), amount);
        context.emit(new Withdrawn(context.sender(), call.operator(), amount));
        return amount;
    }

    private Amount redeem(Departure departure, Amount shares, CallContext context) {
        Exit exit = new Exit(departure.operator(), departure.era());
        Pool pool = tables.exits().get(context, exit).orElseThrow();
        Pool part = pool.part(shares);
        if (part.equals(pool)) {
            tables.exits().remove(context, exit);
        } else {
            tables.exits().put(context, exit, pool.minus(part));
        }
        tables.unbondings().remove(context, departure);
        return part.tokens();
    }

    /** One unbonding period after the call, or after the end of the era in which the stake carries power; empty until that end. */
    Optional<Instant> releasedAt(StateReader state, StateMap.Entry<Departure, Unbonding> entry) {
        Instant afterCall = entry.value().since().plus(tables.terms(state).unbonding());
        return entry.value().seated()
                ? eras.releasedAt(state, entry.key().era()).map(time -> time.isAfter(afterCall) ? time : afterCall)
                : Optional.of(afterCall);
    }

    Amount claim(Claim call, SystemContext context) throws ContractRevert {
        registry.require(context, call.operator());
        Position position = new Position(context.sender(), call.operator());
        Amount due = rewards.settle(context, position, tables.shares(context, position));
        payRewards(position, due, context);
        return due;
    }

    private static void payRewards(Position position, Amount due, SystemContext context) throws ContractRevert {
        if (!due.isZero()) {
            context.moveTokens(StakingContract.ACCOUNT, position.delegator(), due);
            context.emit(new Claimed(position.delegator(), position.operator(), due));
        }
    }
}
