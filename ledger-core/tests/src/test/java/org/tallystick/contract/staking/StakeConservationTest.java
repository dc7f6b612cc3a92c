package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.BondedStake;
import org.tallystick.contract.staking.StakingRecords.CandidateOf;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.Earnings;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.TokenFigures;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.staking.StakingRecords.UnbondingStake;
import org.tallystick.contract.staking.StakingRecords.Withdraw;
import org.tallystick.model.Amount;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

/** Accounts do whatever the contract allows, with awkward amounts. After each step every unit of the token is accounted for. */
@LongRun
@Tag("slow")
class StakeConservationTest {
    private static final int PLAYERS = 9;

    private StakedChain chain;
    private SplittableRandom random;
    private long firstSupply;

    @Test
    void theSupplyIsConservedToTheUnit() {
        for (int seed = 0; seed < RunLength.of(4, 300); seed++) {
            chain = new StakedChain(TERMS, STAKE + 1, 3 * STAKE + 7, 1_009, 2 * STAKE);
            random = new SplittableRandom(seed);
            firstSupply = chain.query(new Overview()).token().supply().units();
            for (int step = 0; step < 250; step++) {
                play();
                requireBooksBalance("seed " + seed + ", step " + step);
            }
            leave();
            requireBooksBalance("seed " + seed + ", at the end");
        }
    }

    private void play() {
        int player = random.nextInt(PLAYERS);
        int candidate = random.nextInt(PLAYERS - 2);
        switch (random.nextInt(14)) {
            case 0 ->
                chain.offer(candidate, chain.registration(candidate, "v" + random.nextInt(PLAYERS), 999 + amount()));
            case 1, 2 -> chain.offer(player, new Bond(id(candidate), Amount.of(amount())));
            case 3, 4 -> unbondSome(player);
            case 5 -> chain.offer(player, new Withdraw(id(candidate)));
            case 6 -> chain.offer(player, new Claim(id(candidate)));
            case 7 -> chain.offer(candidate, new Resume());
            case 8 -> reportSeldom(candidate);
            case 9 -> chain.advance(TERMS.unbonding().dividedBy(1 + random.nextInt(8)));
            case 10 -> chain.collect(chain.balance(FeesContract.ACCOUNT) + amount());
            default -> carryOnWithTheRound(candidate);
        }
    }

    private long amount() {
        return 1 + random.nextLong(1L << random.nextInt(1, 48));
    }

    private void unbondSome(int player) {
        List<BondedStake> bonded = chain.stakes(player).bonded();
        if (!bonded.isEmpty()) {
            BondedStake stake = bonded.get(random.nextInt(bonded.size()));
            long shares = stake.shares().units();
            chain.call(
                    player,
                    new Unbond(
                            stake.operator(), Amount.of(random.nextBoolean() ? shares : 1 + random.nextLong(shares))));
        }
    }

    private void reportSeldom(int candidate) {
        if (random.nextInt(3) == 0) {
            chain.report(chain.evidence(candidate, Math.max(0, chain.config().epoch() - random.nextInt(3))));
        }
    }

    private void carryOnWithTheRound(int absent) {
        chain.advance(TERMS.electionInterval());
        ValidatorSet validators = chain.validators();
        if (validators.powerOf(i -> chain.numberOf(validators.get(i)) != absent) >= validators.quorum()) {
            chain.setOffline(absent);
        }
        chain.addBlocks(random.nextInt(24));
        chain.setOffline();
        if (chain.step().isPresent()) {
            chain.takeStep();
        }
        IntStream.range(0, PLAYERS).filter(candidate -> candidate != absent).forEach(chain::announce);
    }

    /** All players take out what they have. Nothing but the stake of the last validator stays, not even dust. */
    private void leave() {
        IntStream.range(0, PLAYERS).forEach(chain::announce);
        chain.advance(TERMS.round());
        chain.step().filter(step -> !(step instanceof OpenRound)).ifPresent(step -> chain.closeRound());
        chain.register(PLAYERS, STAKE);
        for (int player = 0; player < PLAYERS; player++) {
            for (BondedStake stake : chain.stakes(player).bonded()) {
                chain.call(player, new Unbond(stake.operator(), stake.shares()));
            }
        }
        chain.settle();
        chain.advance(TERMS.unbonding());
        for (int player = 0; player < PLAYERS; player++) {
            for (UnbondingStake stake : chain.stakes(player).unbonding()) {
                chain.offer(player, new Withdraw(stake.operator()));
            }
            chain.offer(player, new Claim(id(player)));
        }
        assertThat(chain.balance(StakingContract.ACCOUNT))
                .isEqualTo(STAKE + chain.profile(PLAYERS).earned().units());
    }

    private void requireBooksBalance(String when) {
        TokenFigures token = chain.query(new Overview()).token();
        long held = IntStream.range(0, StakedChain.ACCOUNTS)
                .mapToLong(account -> chain.balance(id(account)))
                .sum();
        long inContract = chain.balance(StakingContract.ACCOUNT);

        assertThat(token.supply().units() + token.burned().units()).as(when).isEqualTo(firstSupply);
        assertThat(held + inContract + token.collected().units())
                .as(when)
                .isEqualTo(token.supply().units());
        assertThat(booked()).as(when).isEqualTo(inContract);
        assertThat(promised()).as(when).isLessThanOrEqualTo(inContract);
    }

    /** The contract's holdings according to its tables. */
    private long booked() {
        StakingTables tables = chain.contract().tables();
        long sum = tables.exits().entries(chain.staking()).first(StateMap.MAX_LIST).stream()
                .mapToLong(exit -> exit.value().tokens().units())
                .sum();
        for (int candidate = 0; candidate <= PLAYERS; candidate++) {
            Earnings earnings = new RewardDistribution(tables).of(chain.staking(), id(candidate));
            sum += tables.downtimes()
                    .get(chain.staking(), StakedChain.validator(candidate).key())
                    .map(downtime -> downtime.withheld().units())
                    .orElse(0L);
            sum += tables.pool(chain.staking(), id(candidate)).tokens().units();
            sum += earnings.unclaimed().units() + earnings.commission().units();
        }
        return sum;
    }

    /** The accounts' holdings according to the contract's queries. */
    private long promised() {
        long sum = 0;
        for (int player = 0; player <= PLAYERS; player++) {
            Stakes stakes = chain.stakes(player);
            sum += stakes.bonded().stream()
                    .mapToLong(stake -> stake.amount().units() + stake.rewards().units())
                    .sum();
            sum += stakes.unbonding().stream()
                    .mapToLong(stake -> stake.amount().units())
                    .sum();
            sum += chain.query(new CandidateOf(id(player)))
                    .map(Profile::commission)
                    .orElse(Amount.ZERO)
                    .units();
        }
        return sum;
    }
}
