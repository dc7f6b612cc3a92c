package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;

import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.staking.StakingRecords.AnnounceReady;
import org.tallystick.contract.staking.StakingRecords.CloseRound;
import org.tallystick.contract.staking.StakingRecords.ExtendRound;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.StakingTerms;

class RoundRulesTest {
    private final StakedChain chain = new StakedChain();

    /** Opens an election round that calls candidate 4. */
    private void open() {
        chain.register(4, STAKE);
        chain.openRound();
    }

    @Test
    void noRoundOpensWithoutSomethingToSettle() {
        assertThat(chain.asNode(0, new OpenRound(1))).isEqualTo("NotDue");

        chain.collect(STAKE + 1);
        chain.round();
        chain.advance(TERMS.unbonding());

        assertThat(chain.step()).isEmpty();
        assertThat(chain.config().epoch()).isZero();
    }

    @Test
    void validatorsThatMissAlternatelyCannotKeepAnIdleLedgerBusy() {
        chain.collect(STAKE);

        for (int i = 0; i <= TERMS.maxMissedRounds(); i++) {
            chain.round(i % 2);
        }

        assertThat(chain.step()).isEmpty();
    }

    @Test
    void aRoundThatOnlyDistributesFeesTakesItsTimeAndTwoBlocks() {
        chain.addBlocks(5);
        chain.collect(STAKE);
        chain.takeStep();
        chain.advance(TERMS.round().minusMillis(2));
        assertThat(chain.step()).isEmpty();
        chain.advance(Duration.ofMillis(1));

        assertThat(chain.asNode(0, new CloseRound(1))).isEqualTo("done");

        assertThat(chain.profile(3).earned()).isEqualTo(Amount.of(STAKE / 4));
        assertThat(chain.asNode(0, new CloseRound(1))).isEqualTo("NotDue");
        assertThat(chain.step()).isEmpty();
    }

    @Test
    void anElectionRoundIsExtendedOncePerBlockUntilAllHaveProposed() {
        open();
        long openedAt = chain.nextHeight() - 1;
        chain.advance(TERMS.round().multipliedBy(100));

        assertThat(chain.asNode(0, new CloseRound(1))).isEqualTo("NotDue");
        assertThat(chain.asNode(0, new ExtendRound(1, openedAt))).isEqualTo("done");
        assertThat(chain.contract()
                        .roundStep(
                                chain.staking(), chain.validators(), Amount.ZERO, chain.nextHeight() - 1, chain.now()))
                .as("in the same block")
                .isEmpty();
        assertThat(chain.asNode(1, new ExtendRound(1, openedAt))).isEqualTo("NotDue");
        chain.takeStep();

        assertThat(chain.step()).contains(new CloseRound(1));
    }

    @Test
    void onlyACalledKeyAnnouncesForItselfAndOnce() {
        open();
        AnnounceReady own = chain.announcement(4).orElseThrow();

        assertThat(chain.asNode(1, own)).isEqualTo("NotDue");
        assertThat(chain.offer(4, own)).as("not even the operator").isEqualTo("NotDue");
        assertThat(chain.asNode(0, new AnnounceReady(StakedChain.validator(0).key(), 1)))
                .isEqualTo("NotDue");
        assertThat(chain.asNode(4, new AnnounceReady(own.key(), 2))).isEqualTo("NotDue");
        assertThat(chain.asNode(4, own)).isEqualTo("done");
        assertThat(chain.asNode(4, own)).isEqualTo("NotDue");
    }

    @Test
    @Tag("slow")
    void callsThatOthersMadeFailNeverCostAValidatorItsAnnouncement() {
        open();
        Report late = new Report(Bytes.wrap(new byte[EvidenceCodec.MAX_BYTES]));
        while (chain.isFree(0, late)) {
            chain.asNode(0, late);
        }

        assertThat(chain.isFree(0, new AnnounceReady(StakedChain.validator(0).key(), 1)))
                .isTrue();
    }

    @Test
    void aCalledCandidateOnlyAnnouncesForFree() {
        open();

        assertThat(chain.isFree(4, chain.announcement(4).orElseThrow())).isTrue();
        assertThat(chain.isFree(4, new Report(Bytes.utf8("ballast")))).isFalse();
        assertThat(chain.isFree(4, new CloseRound(1))).isFalse();
    }

    @Test
    void onlyTheLargestCandidatesAreCalledAndSilentOnesAreReplaced() {
        StakedChain small = new StakedChain(TERMS.withSeats(1, TERMS.minStake()), STAKE);
        small.register(1, 2 * STAKE);
        small.register(2, 3 * STAKE);

        small.openRound();
        assertThat(small.announcement(1)).isEmpty();
        assertThat(small.announcement(2)).isPresent();
        small.closeRound();
        small.settle(2);

        assertThat(small.standing(2)).isEqualTo(Standing.SUSPENDED);
        assertThat(small.powers()).containsOnlyKeys(1);
    }

    @Test
    @Tag("slow")
    void theLargestRoundFitsAQuarterOfTheResourceLimit() {
        int seats = StakingTerms.MAX_VALIDATORS;
        StakedChain large = new StakedChain(
                TERMS.withSeats(seats, TERMS.minStake()),
                LongStream.range(0, seats).map(i -> STAKE + i).toArray());
        IntStream.range(seats, 2 * seats).forEach(number -> large.register(number, STAKE));
        Integer[] absent = IntStream.range(seats - seats / 4, 2 * seats).boxed().toArray(Integer[]::new);

        large.setOffline(absent);
        large.addBlocks(4 * seats);
        for (int i = 0; i < TERMS.maxMissedRounds(); i++) {
            large.round(absent);
        }

        assertThat(large.validators().size()).isEqualTo(75);
        assertThat(large.receipt().resourcesUsed()).isLessThan(250_000);
    }
}
