package org.tallystick.model;

import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import org.tallystick.internal.common.text.Names;

/**
 * The validators of an epoch and their voting powers. Quorums are measured in voting power, which equals the validator count if
 * every power is 1.
 *
 * <p>As a field of a contract record, a set consists of only its epoch and validators. Encoding a set
 * {@linkplain #hasPowers with powers} in such a field throws {@link IllegalArgumentException}.
 *
 * @param epoch the epoch number, starting at 0
 * @param validators 1 to {@link #MAX_SIZE} validators; names must not be confusable, and all voting and node keys must be
 *     distinct
 * @param powers the voting power of each validator, in the same order; from 1 to {@link #MAX_POWER}
 */
public record ValidatorSet(long epoch, List<Validator> validators, List<Long> powers) {
    /** The maximum number of validators in a set. */
    public static final int MAX_SIZE = 1024;

    /** The maximum voting power of one validator, 2⁴⁰. Three times any total is below 2⁵³, so it is exact in JavaScript too. */
    public static final long MAX_POWER = 1L << 40;

    public ValidatorSet {
        validators = List.copyOf(validators);
        powers = List.copyOf(powers);
        if (epoch < 0 || validators.isEmpty() || validators.size() > MAX_SIZE) {
            throw new IllegalArgumentException("a validator set has 1 to 1024 members and an epoch from 0");
        }
        Set<PublicKey> seen = new HashSet<>();
        for (Validator validator : validators) {
            if (!seen.add(validator.key()) || !seen.add(validator.node().key())) {
                throw new IllegalArgumentException(
                        "validator " + validator.name() + " has a key or node that is in this"
                                + " set already; each validator needs a voting key and a node key of its own");
            }
        }
        Names.requireDistinct(validators.stream().map(Validator::name).toList(), "validators");
        if (powers.size() != validators.size()) {
            throw new IllegalArgumentException(
                    validators.size() + " validators need as many powers, not " + powers.size());
        }
        for (long power : powers) {
            if (power < 1 || power > MAX_POWER) {
                throw new IllegalArgumentException("a voting power is from 1 to " + MAX_POWER + ", not " + power);
            }
        }
    }

    /** Creates a set in which every validator has a voting power of 1. */
    public ValidatorSet(long epoch, List<Validator> validators) {
        this(epoch, validators, Collections.nCopies(validators.size(), 1L));
    }

    /**
     * Converts positive weights, such as stakes, to voting powers: scaled down to {@link #MAX_POWER} if necessary, and reduced
     * to lowest terms. Equal weights give every validator a power of 1.
     */
    public static List<Long> powersFor(List<Long> weights) {
        long largest = weights.stream().mapToLong(Long::longValue).max().orElse(1);
        int excessBits = Math.max(0, Long.numberOfLeadingZeros(MAX_POWER - 1) - Long.numberOfLeadingZeros(largest));
        List<Long> scaled = weights.stream()
                .map(weight -> Math.max(1, weight >> excessBits))
                .toList();
        long divisor = scaled.stream()
                .map(BigInteger::valueOf)
                .reduce(BigInteger.ZERO, BigInteger::gcd)
                .longValue();
        return scaled.stream().map(power -> power / divisor).toList();
    }

    /** The number of validators, n. */
    public int size() {
        return validators.size();
    }

    /** Whether any validator has a voting power other than 1. */
    public boolean hasPowers() {
        return totalPower() != size();
    }

    /** The voting power of the validator at an index. */
    public long power(int index) {
        return powers.get(index);
    }

    /** Returns the combined voting power of the validators whose indexes match the predicate. */
    public long powerOf(IntPredicate indexes) {
        long sum = 0;
        for (int i = 0; i < powers.size(); i++) {
            sum += indexes.test(i) ? powers.get(i) : 0;
        }
        return sum;
    }

    /** Returns the total voting power, P. */
    public long totalPower() {
        return powerOf(index -> true);
    }

    /** Returns the maximum faulty voting power tolerated: the largest f with P ≥ 3f + 1. */
    public long maxFaulty() {
        return (totalPower() - 1) / 3;
    }

    /** Returns the quorum power: P − f, the smallest power above two thirds. */
    public long quorum() {
        return totalPower() - maxFaulty();
    }

    /**
     * Returns the number of consecutive views of an epoch in which the validator at an index leads at least once: the number of
     * validators if all powers are equal, otherwise twice the total power divided by its own, rounded up. Staking relies on the
     * engine to meet this bound.
     */
    public long turnInterval(int index) {
        long own = power(index);
        return powers.stream().allMatch(power -> power == own) ? size() : (2 * totalPower() + own - 1) / own;
    }

    /** Returns the number of validators that may be faulty, even if they are the most powerful. For display. */
    public int toleratedCount() {
        List<Long> descending =
                powers.stream().sorted(Comparator.reverseOrder()).toList();
        long left = maxFaulty();
        int count = 0;
        while (descending.get(count) <= left) {
            left -= descending.get(count++);
        }
        return count;
    }

    /** Returns the number of validators that form a quorum, even if they are the least powerful. For display. */
    public int sufficientCount() {
        return size() - toleratedCount();
    }

    /** Returns this set with every voting power reset to 1. */
    public ValidatorSet withoutPowers() {
        return hasPowers() ? new ValidatorSet(epoch, validators) : this;
    }

    /** The validator at an index. */
    public Validator get(int index) {
        return validators.get(index);
    }

    /** Looks up a validator's index by voting key. */
    public OptionalInt indexOf(PublicKey key) {
        for (int i = 0; i < validators.size(); i++) {
            if (validators.get(i).key().equals(key)) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the index of the validator that a node represents. */
    public OptionalInt indexOf(NodeId node) {
        for (int i = 0; i < validators.size(); i++) {
            if (validators.get(i).node().equals(node)) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }
}
