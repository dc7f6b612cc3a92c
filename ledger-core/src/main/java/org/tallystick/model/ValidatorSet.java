package org.tallystick.model;

import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import org.tallystick.internal.text.Names;

/**
 * The validators of one epoch, with their voting power. Quorums are counted in power; where every power is 1, that is the
 * number of validators.
 *
 * <p>As a field of a contract's record, a set has only its epoch and validators. Encoding one {@linkplain #hasPowers with
 * powers} there throws {@link IllegalArgumentException}.
 *
 * @param epoch counted from 0
 * @param validators 1 to {@link #MAX_SIZE}; no names that look alike; no key twice, neither as voting key nor as node key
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

    /** A set in which every validator has the power 1. */
    public ValidatorSet(long epoch, List<Validator> validators) {
        this(epoch, validators, Collections.nCopies(validators.size(), 1L));
    }

    /**
     * The powers for positive weights, such as stakes: scaled down to {@link #MAX_POWER} if need be, and in lowest terms.
     * So equal weights give each validator the power 1.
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

    /** Whether any validator has another power than 1. */
    public boolean hasPowers() {
        return totalPower() != size();
    }

    /** The voting power of the validator at an index. */
    public long power(int index) {
        return powers.get(index);
    }

    /** The power of the validators whose indexes a predicate accepts. */
    public long powerOf(IntPredicate indexes) {
        long sum = 0;
        for (int i = 0; i < powers.size(); i++) {
            sum += indexes.test(i) ? powers.get(i) : 0;
        }
        return sum;
    }

    /** The power of all validators, P. */
    public long totalPower() {
        return powerOf(index -> true);
    }

    /** The power that may be faulty: the largest f with P ≥ 3f + 1. */
    public long maxFaulty() {
        return (totalPower() - 1) / 3;
    }

    /** Returns the quorum power: P − f, the smallest power above two thirds. */
    public long quorum() {
        return totalPower() - maxFaulty();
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

    /** The same validators, each with the power 1. */
    public ValidatorSet withoutPowers() {
        return hasPowers() ? new ValidatorSet(epoch, validators) : this;
    }

    /** The validator at an index. */
    public Validator get(int index) {
        return validators.get(index);
    }

    /** The index of the validator with a voting key. */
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
