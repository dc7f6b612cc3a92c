package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.staking.StakingRecords.Seat;
import org.tallystick.contract.staking.ValidatorElection.Contender;
import org.tallystick.model.Amount;
import org.tallystick.model.ValidatorSet;

class ValidatorElectionTest {
    private static final List<Seat> SITTING = IntStream.range(0, 4)
            .mapToObj(number -> new Seat(StakedChain.validator(number), 1, Amount.of(3_000)))
            .toList();

    private static Contender staying(int number, long stake, boolean signed) {
        return new Contender(StakedChain.validator(number), Amount.of(stake), Optional.of(SITTING.get(number)), signed);
    }

    private static Contender staying(int number) {
        return staying(number, 3_000, true);
    }

    private static Contender newcomer(int number, long stake) {
        return new Contender(StakedChain.validator(number), Amount.of(stake), Optional.empty(), true);
    }

    private static List<Long> weights(int seats, Contender... contenders) {
        return ValidatorElection.elect(SITTING, List.of(contenders), seats).stream()
                .map(seat -> seat.weight().units())
                .toList();
    }

    @Test
    void aNewcomerMustHaveMoreThanTheSmallestValidator() {
        List<Contender> tied = List.of(staying(0), staying(1), staying(2), staying(3), newcomer(4, 3_000));

        assertThat(ValidatorElection.elect(SITTING, tied, 4)).isEqualTo(SITTING);
    }

    @Test
    void newcomersShareAQuarterAtFirst() {
        assertThat(weights(9, staying(0), staying(1), staying(2), staying(3), newcomer(4, 90_000), newcomer(5, 30_000)))
                .containsExactly(3_000L, 3_000L, 3_000L, 3_000L, 3_000L, 1_000L);
    }

    @Test
    void anAbsentValidatorGainsNothingAndLeavesNewcomersLessHeadroom() {
        assertThat(weights(9, staying(0), staying(1), staying(2), staying(3, 90_000, false), newcomer(4, 90_000)))
                .containsExactly(3_000L, 3_000L, 3_000L, 3_000L, 1L);
    }

    @Test
    void holdingNewcomersBackNeverHandsTheLedgerToOneThatStays() {
        assertThat(weights(9, staying(0), newcomer(4, 90_000))).containsExactly(3_000L, 9_000L);
    }

    @Test
    void powersStayWithinTheirBoundsForAnyStake() {
        List<Long> powers = ValidatorSet.powersFor(List.of(Long.MAX_VALUE / 2, Long.MAX_VALUE / 4, 1_000L));

        assertThat(powers).containsExactly(ValidatorSet.MAX_POWER - 1, ValidatorSet.MAX_POWER / 2 - 1, 1L);
        assertThat(ValidatorSet.powersFor(List.of(6_000L, 4_000L))).containsExactly(3L, 2L);
    }
}
