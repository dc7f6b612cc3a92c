package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.tallystick.model.ValidatorSet;

class LeaderScheduleTest {
    private static ValidatorSet set(long epoch, List<Long> powers) {
        return new ValidatorSet(epoch, new Probe(powers.size(), 0).validators.validators(), powers);
    }

    private static List<Integer> firstLeaders(LeaderSchedule schedule) {
        return LongStream.rangeClosed(1, 10).mapToObj(schedule::leader).toList();
    }

    @Test
    void equalPowersLeadRoundRobin() {
        assertThat(firstLeaders(new LeaderSchedule(set(3, List.of(7L, 7L, 7L, 7L)))))
                .containsExactly(1, 2, 3, 0, 1, 2, 3, 0, 1, 2);
    }

    /** Evidence names the leader, so the schedule must never change. */
    @Test
    void unevenPowersLeadAsSpecified() {
        assertThat(firstLeaders(new LeaderSchedule(set(0, List.of(5L, 3L, 2L)))))
                .containsExactly(1, 0, 2, 0, 0, 1, 0, 2, 1, 0);
        assertThat(firstLeaders(new LeaderSchedule(set(1, List.of(5L, 3L, 2L)))))
                .containsExactly(0, 1, 0, 2, 1, 0, 1, 0, 2, 1);
    }

    @Test
    void turnsFollowPowerInAnyThousandViews() {
        long unit = ValidatorSet.MAX_POWER / 700;
        List<Long> thousandths = List.of(700L, 200L, 90L, 10L);
        LeaderSchedule schedule = new LeaderSchedule(
                set(9, thousandths.stream().map(part -> part * unit).toList()));
        for (long first : new long[] {1, 123_456, Limits.MAX_VIEW - 1_000}) {
            long[] turns = new long[thousandths.size()];
            LongStream.range(first, first + 1_000).forEach(view -> turns[schedule.leader(view)]++);
            for (int validator = 0; validator < turns.length; validator++) {
                assertThat(turns[validator]).isCloseTo(thousandths.get(validator), within(4L));
            }
        }
    }

    @Test
    void ofKValidatorsBelowAThirdFewerThanFiveKLeadInARow() {
        SplittableRandom random = new SplittableRandom(1);
        for (int epoch = 0; epoch < 200; epoch++) {
            int faulty = 1 + random.nextInt(8);
            // The odd validators are faulty, and each has less than half the power of the one before it.
            List<Long> powers = random.longs(faulty, 2, 1_000)
                    .flatMap(power -> LongStream.of(2 * power + 1, power))
                    .boxed()
                    .toList();
            LeaderSchedule schedule = new LeaderSchedule(set(epoch, powers));
            int run = 0;
            int longest = 0;
            for (long view = 1; view <= 2_000; view++) {
                run = schedule.leader(view) % 2 == 1 ? run + 1 : 0;
                longest = Math.max(longest, run);
            }
            assertThat(longest).as("%s", powers).isLessThan(faulty == 1 ? 2 : 5 * faulty);
        }
    }

    /** Staking counts missed turns by this bound. */
    @Test
    void everyValidatorLeadsWithinItsTurnInterval() {
        SplittableRandom random = new SplittableRandom(2);
        for (int epoch = 0; epoch < 200; epoch++) {
            ValidatorSet validators = set(
                    epoch, random.longs(2L + epoch % 7, 1, 2L + epoch).boxed().toList());
            LeaderSchedule schedule = new LeaderSchedule(validators);
            for (int validator = 0; validator < validators.size(); validator++) {
                long without = 0;
                long longest = 0;
                for (long view = 1; view <= 3_000; view++) {
                    without = schedule.leader(view) == validator ? 0 : without + 1;
                    longest = Math.max(longest, without);
                }
                assertThat(longest).as("%s", validators.powers()).isLessThan(validators.turnInterval(validator));
            }
        }
    }

    @Test
    void aLeaderHasMissedATurnOnlyIfItHadOne() {
        LeaderSchedule schedule = new LeaderSchedule(set(0, List.of(5L, 3L, 2L))); // validator 2 leads 3 and 8
        assertThat(schedule.ledAfter(2, 8)).isTrue();
        assertThat(schedule.ledAfter(3, 8)).isFalse();
    }
}
