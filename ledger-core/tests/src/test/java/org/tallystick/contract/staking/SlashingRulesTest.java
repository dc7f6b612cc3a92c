package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.contract.staking.StakingRecords.Withdraw;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.StakingTerms;

class SlashingRulesTest {
    private final StakedChain chain = new StakedChain();

    private long unbonding(int account) {
        return chain.stakes(account).unbonding().get(0).amount().units();
    }

    @Test
    void anOffenceBurnsBondedStakeAndWhatHasLeftSinceButNotBefore() {
        chain.bond(7, 0, STAKE);
        chain.bond(8, 0, STAKE);
        chain.bond(9, 0, STAKE);
        chain.unbond(7, 0, STAKE);
        chain.settle();
        long offence = chain.config().epoch();
        chain.unbond(8, 0, STAKE);
        chain.settle();
        chain.unbond(9, 0, STAKE);
        long supply = chain.query(new Overview()).token().supply().units();

        assertThat(chain.report(chain.evidence(0, offence))).isEqualTo("done");

        assertThat(List.of(unbonding(7), unbonding(8), unbonding(9))).containsExactly(STAKE, 900_000L, 900_000L);
        assertThat(chain.profile(0).stake()).isEqualTo(Amount.of(900_000));
        assertThat(chain.query(new Overview()).token().supply()).isEqualTo(Amount.of(supply - 300_000));
    }

    @Test
    void eachEpochIsOneOffence() {
        chain.bond(7, 1, STAKE);
        chain.settle();

        assertThat(chain.report(chain.evidence(0, 1))).isEqualTo("done");
        assertThat(chain.report(chain.evidence(0, 1))).as("other messages").isEqualTo("AlreadySlashed");
        assertThat(chain.report(chain.evidence(0, 0))).isEqualTo("done");

        assertThat(chain.profile(0).stake()).isEqualTo(Amount.of(900_000));
    }

    @Test
    void aStolenKeyBurnsEachStakeOnceWhateverItSigns() {
        chain.bond(7, 0, STAKE);
        chain.bond(8, 0, STAKE);
        chain.bond(9, 0, STAKE);
        chain.unbond(7, 0, STAKE);
        chain.settle();
        chain.unbond(8, 0, STAKE);
        chain.settle();
        long latest = chain.config().epoch();
        assertThat(chain.report(chain.evidence(0, latest))).isEqualTo("done");
        chain.unbond(9, 0, STAKE);
        assertThat(List.of(unbonding(7), unbonding(8), unbonding(9))).containsExactly(STAKE, STAKE, 900_000L);

        for (long epoch = latest - 1; epoch >= 0; epoch--) {
            assertThat(chain.report(chain.evidence(0, epoch))).isEqualTo("done");
        }

        assertThat(List.of(unbonding(7), unbonding(8), unbonding(9))).containsOnly(900_000L);
        assertThat(chain.profile(0).stake()).isEqualTo(Amount.of(900_000));
    }

    @Test
    void aConvictedValidatorEarnsNothingAndLosesItsSeatPermanently() {
        chain.report(chain.evidence(0, 0));
        chain.settle();

        assertThat(chain.profile(0).earned()).isEqualTo(Amount.ZERO);
        assertThat(chain.powers()).containsOnlyKeys(1, 2, 3);
        assertThat(chain.offer(7, new Bond(id(0), Amount.of(1)))).isEqualTo("WrongStanding");

        chain.unbond(0, 0, STAKE);
        chain.advance(TERMS.unbonding());
        assertThat(chain.payout(0, new Withdraw(id(0)))).isEqualTo(900_000);
    }

    @Test
    void evidenceCountsUntilTheStakeOfItsEpochIsReleased() {
        chain.unbond(0, 0, STAKE);
        chain.settle();
        Instant release = chain.stakes(0).unbonding().get(0).releasedAt().orElseThrow();

        chain.advance(Duration.between(chain.now(), release).minusMillis(2));

        assertThat(chain.report(chain.evidence(0, 0))).isEqualTo("done");
        assertThat(chain.report(chain.evidence(1, 0))).isEqualTo("EvidenceExpired");
        assertThat(chain.payout(0, new Withdraw(id(0)))).isEqualTo(900_000);
    }

    @Test
    void evidenceIsJudgedByTheValidatorsOfItsEpochOnThisLedger() {
        chain.register(4, STAKE);
        chain.settle();
        Evidence real = chain.evidence(4, 1);
        Evidence foreign =
                new Evidence(Hash.ZERO, "bft", 1, real.validator(), real.kind(), real.first(), real.second());

        assertThat(chain.contract().wouldSlash(chain.staking(), real, chain.validators(), chain.now()))
                .isTrue();
        assertThat(chain.report(chain.evidence(4, 0))).as("before its election").isEqualTo("NotProven");
        assertThat(chain.report(chain.evidence(4, 2))).as("of the future").isEqualTo("NotProven");
        assertThat(chain.report(chain.evidence(5, 1))).as("of no candidate").isEqualTo("NotProven");
        assertThat(chain.report(foreign)).isEqualTo("NotProven");
        assertThat(chain.offer(7, new Report(Bytes.utf8("noise")))).isEqualTo("NotProven");
        assertThat(chain.report(real)).isEqualTo("done");
        assertThat(chain.contract().wouldSlash(chain.staking(), real, chain.validators(), chain.now()))
                .isFalse();
    }

    @Test
    void allStakeCanBeBurned() {
        StakingTerms harsh = new StakingTerms(
                5, TERMS.minStake(), TERMS.unbonding(), TERMS.electionInterval(), TERMS.round(), 3, 100);
        StakedChain strict = new StakedChain(harsh, STAKE, STAKE);

        strict.report(strict.evidence(0, 0));
        strict.settle();
        strict.unbond(0, 0, STAKE);
        strict.advance(TERMS.unbonding());

        assertThat(strict.payout(0, new Withdraw(id(0)))).isZero();
    }
}
