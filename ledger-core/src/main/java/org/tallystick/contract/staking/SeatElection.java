package org.tallystick.contract.staking;

import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.tallystick.contract.staking.StakingRecords.Seat;
import org.tallystick.model.Amount;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/**
 * Turns stake into seats. The largest stakes are elected, and power follows stake, with two exceptions that keep the ledger
 * going:
 *
 * <ul>
 *   <li>A validator that did not sign the round gains no weight.
 *   <li>Newcomers have not shown yet that they vote. In their first era they get at most a quarter of the weight together,
 *       less what absent validators have; or as much as the weight that leaves, if that is more. So holding them back
 *       never raises the share of one that stays above what it had, unless its own stake has grown.
 * </ul>
 */
final class SeatElection {
    /**
     * A candidate that can be elected.
     *
     * @param seat its seat in the era that ends; empty for a newcomer
     * @param signed whether it signed the round; a newcomer has
     */
    record Contender(Validator validator, Amount stake, Optional<Seat> seat, boolean signed) {
        boolean isNewcomer() {
            return seat.isEmpty();
        }

        long weight() {
            return signed
                    ? stake.units()
                    : Math.min(
                            stake.units(),
                            Math.max(1, seat.orElseThrow().weight().units()));
        }
    }

    private SeatElection() {}

    /**
     * The next seats, in the order of the contenders. Of equal stakes the earlier one wins.
     *
     * @param sitting the seats of the era that ends
     * @return none only if there are no contenders
     */
    static List<Seat> elect(List<Seat> sitting, List<Contender> contenders, int maxValidators) {
        List<Contender> elected = IntStream.range(0, contenders.size())
                .boxed()
                .sorted(Comparator.comparingLong(place -> -contenders.get(place).weight()))
                .limit(maxValidators)
                .sorted()
                .map(contenders::get)
                .toList();
        long wanted = sum(elected, Contender::isNewcomer);
        long room = Math.min(wanted, roomForNewcomers(sitting, elected));
        List<Long> weights = elected.stream()
                .map(contender -> contender.isNewcomer()
                        ? Math.max(
                                1,
                                contender
                                        .stake()
                                        .times(room, wanted, RoundingMode.DOWN)
                                        .units())
                        : contender.weight())
                .toList();
        List<Long> powers = ValidatorSet.powersFor(weights);
        return IntStream.range(0, elected.size())
                .mapToObj(i -> new Seat(elected.get(i).validator(), powers.get(i), Amount.of(weights.get(i))))
                .toList();
    }

    private static long roomForNewcomers(List<Seat> sitting, List<Contender> elected) {
        long staying = sum(elected, contender -> !contender.isNewcomer());
        if (staying == 0) {
            return Long.MAX_VALUE;
        }
        long absent = sum(elected, contender -> !contender.signed());
        long before = sitting.stream().mapToLong(seat -> seat.weight().units()).sum();
        return Math.max(0, Math.max(before - staying, (staying - absent) / 3 - absent));
    }

    /** Cannot overflow, as weights are parts of the supply. */
    private static long sum(List<Contender> contenders, Predicate<Contender> which) {
        return contenders.stream().filter(which).mapToLong(Contender::weight).sum();
    }
}
