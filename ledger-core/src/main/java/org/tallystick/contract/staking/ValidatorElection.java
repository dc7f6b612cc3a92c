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
 * Elects the validator set by stake. The largest stakes win and voting power follows stake, with two exceptions that protect
 * liveness:
 *
 * <ul>
 * <li>A validator that was not online in the round gains no weight.
 * <li>Newcomers have not yet shown that they vote. In their first era their total is capped at a quarter of the weight, less
 *     that of absent validators, or at the departing weight if that is more. The cap therefore never increases a remaining
 *     validator's share, unless its own stake has grown.
 * </ul>
 */
final class ValidatorElection {
    /**
     * An eligible candidate.
     *
     * @param seat its seat in the outgoing era; empty for a newcomer
     * @param online whether the round found it online; always true for a newcomer
     */
    record Contender(Validator validator, Amount stake, Optional<Seat> seat, boolean online) {
        boolean isNewcomer() {
            return seat.isEmpty();
        }

        long weight() {
            return online
                    ? stake.units()
                    : Math.min(
                            stake.units(),
                            Math.max(1, seat.orElseThrow().weight().units()));
        }
    }

    private ValidatorElection() {}

    /**
     * The next seats, in the order of the contenders. Of equal stakes the earlier one wins.
     *
     * @param incumbents the seats of the era that ends
     * @return none only if there are no contenders
     */
    static List<Seat> elect(List<Seat> incumbents, List<Contender> contenders, int maxValidators) {
        List<Contender> elected = IntStream.range(0, contenders.size())
                .boxed()
                .sorted(Comparator.comparingLong(place -> -contenders.get(place).weight()))
                .limit(maxValidators)
                .sorted()
                .map(contenders::get)
                .toList();
        long wanted = sum(elected, Contender::isNewcomer);
        long cap = Math.min(wanted, newcomerCap(incumbents, elected));
        List<Long> weights = elected.stream()
                .map(contender -> contender.isNewcomer()
                        ? Math.max(
                                1,
                                contender
                                        .stake()
                                        .times(cap, wanted, RoundingMode.DOWN)
                                        .units())
                        : contender.weight())
                .toList();
        List<Long> powers = ValidatorSet.powersFor(weights);
        return IntStream.range(0, elected.size())
                .mapToObj(i -> new Seat(elected.get(i).validator(), powers.get(i), Amount.of(weights.get(i))))
                .toList();
    }

    private static long newcomerCap(List<Seat> incumbents, List<Contender> elected) {
        long staying = sum(elected, contender -> !contender.isNewcomer());
        if (staying == 0) {
            return Long.MAX_VALUE;
        }
        long absent = sum(elected, contender -> !contender.online());
        long before =
                incumbents.stream().mapToLong(seat -> seat.weight().units()).sum();
        return Math.max(0, Math.max(before - staying, (staying - absent) / 3 - absent));
    }

    /** Cannot overflow, as the total weight is bounded by the supply. */
    private static long sum(List<Contender> contenders, Predicate<Contender> which) {
        return contenders.stream().filter(which).mapToLong(Contender::weight).sum();
    }
}
