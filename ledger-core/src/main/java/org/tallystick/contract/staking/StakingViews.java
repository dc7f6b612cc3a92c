package org.tallystick.contract.staking;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingRecords.BondedStake;
import org.tallystick.contract.staking.StakingRecords.Delegation;
import org.tallystick.contract.staking.StakingRecords.Departure;
import org.tallystick.contract.staking.StakingRecords.Downtime;
import org.tallystick.contract.staking.StakingRecords.Earnings;
import org.tallystick.contract.staking.StakingRecords.Era;
import org.tallystick.contract.staking.StakingRecords.Exit;
import org.tallystick.contract.staking.StakingRecords.Pool;
import org.tallystick.contract.staking.StakingRecords.Position;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Seat;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.contract.staking.StakingRecords.TokenFigures;
import org.tallystick.contract.staking.StakingRecords.Unbonding;
import org.tallystick.contract.staking.StakingRecords.UnbondingStake;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Handles the queries of the {@code staking} contract. */
record StakingViews(
        StakingTables tables,
        CandidateRegistry registry,
        EraHistory eras,
        RewardDistribution rewards,
        StakeRules stakes,
        RoundRules rounds) {
    private static final int MAX_LISTED = 100;

    Summary summary(StateReader state) throws ContractRevert {
        Era era = eras.latest(state).value();
        Stream<AccountId> seated = era.seats().stream()
                .flatMap(seat -> registry.withKey(state, seat.validator().key()).stream())
                .map(StateMap.Entry::key);
        Stream<AccountId> others = Stream.concat(
                registry.largest(state, MAX_LISTED).stream(),
                tables.candidates().entries(state).first(MAX_LISTED).stream().map(StateMap.Entry::key));
        List<Profile> profiles = Stream.concat(seated, others)
                .distinct()
                .flatMap(operator -> profile(state, era, operator).stream())
                .toList();
        TokenFigures token = token(state);
        long round = tables.round().get(state).orElseThrow().number();
        return new Summary(tables.terms(state), token, round, rounds.isSettled(state, token.collected()), profiles);
    }

    private TokenFigures token(StateReader state) throws ContractRevert {
        Hash asset = state.query(new FeesContract.CurrentTariff()).asset();
        TokenContract.Asset issued =
                state.query(new TokenContract.AssetOf(asset)).orElseThrow();
        return new TokenFigures(
                issued.symbol(),
                issued.supply(),
                state.query(new TokenContract.BalanceOf(asset, FeesContract.ACCOUNT)),
                issued.burned());
    }

    Optional<Profile> profile(StateReader state, AccountId operator) {
        return profile(state, eras.latest(state).value(), operator);
    }

    private Optional<Profile> profile(StateReader state, Era era, AccountId operator) {
        return tables.candidates().get(state, operator).map(candidate -> {
            Pool pool = tables.pool(state, operator);
            Pool own = pool.part(tables.shares(state, new Position(operator, operator)));
            long power = EraHistory.seatOf(era, candidate.validator().key())
                    .map(Seat::power)
                    .orElse(0L);
            Earnings earnings = rewards.of(state, operator);
            Amount withheld = tables.downtimes()
                    .get(state, candidate.validator().key())
                    .map(Downtime::withheld)
                    .orElse(Amount.ZERO);
            return new Profile(
                    operator,
                    candidate,
                    pool.tokens(),
                    own.tokens(),
                    power,
                    earnings.earned(),
                    withheld,
                    earnings.commission());
        });
    }

    Stakes stakesOf(StateReader state, AccountId account) {
        return new Stakes(
                tables.delegations().entries(state).under(account).first(MAX_LISTED).stream()
                        .map(entry -> bonded(state, entry.key().operator(), entry.value()))
                        .toList(),
                tables.unbondings().entries(state).under(account).first(MAX_LISTED).stream()
                        .map(entry -> unbonding(state, entry))
                        .toList());
    }

    private BondedStake bonded(StateReader state, AccountId operator, Delegation delegation) {
        Pool part = tables.pool(state, operator).part(delegation.shares());
        return new BondedStake(
                operator,
                part.shares(),
                part.tokens(),
                RewardDistribution.owed(delegation, rewards.of(state, operator)));
    }

    private UnbondingStake unbonding(StateReader state, StateMap.Entry<Departure, Unbonding> entry) {
        AccountId operator = entry.key().operator();
        Pool exit =
                tables.exits().get(state, new Exit(operator, entry.key().era())).orElseThrow();
        return new UnbondingStake(
                operator, exit.part(entry.value().shares()).tokens(), stakes.releasedAt(state, entry));
    }
}
