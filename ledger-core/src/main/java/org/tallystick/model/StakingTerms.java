package org.tallystick.model;

import java.time.Duration;
import java.util.Objects;
import org.tallystick.support.Experimental;

/**
 * The proof-of-stake rules of an open network. They are defined in the genesis and never change, since delegators and light
 * clients rely on them. Durations are in block time, in whole milliseconds.
 *
 * @param maxValidators how many candidates are elected at most, 1 to {@link #MAX_VALIDATORS}
 * @param minStake what an operator must have bonded itself for its validator to be elected; at least {@link #MIN_STAKE}
 * @param unbonding for how long stake can still be burned after it last carried power; at most a year, and 1 to
 *     {@link #MAX_ERAS} times {@code electionInterval}
 * @param electionInterval the minimum time between epochs started by elections; at least {@code round}
 * @param round the minimum duration of a round, at whose end fees are distributed; at least a second
 * @param maxMissedRounds after how many missed rounds in a row a validator is suspended; at least 2
 * @param slashPercent the part of its stake that a validator loses, once, for any number of offences; 1 to 100
 */
@Experimental
public record StakingTerms(
        int maxValidators,
        Amount minStake,
        Duration unbonding,
        Duration electionInterval,
        Duration round,
        int maxMissedRounds,
        int slashPercent) {
    /** The maximum number of elected validators. */
    public static final int MAX_VALIDATORS = 100;

    /** The lower bound for {@code minStake}, so that a quarter of a stake is distinguishable from a third. */
    public static final long MIN_STAKE = 1_000;

    /** The maximum number of elections per unbonding delay, which bounds the cost of slashing. */
    public static final int MAX_ERAS = 500;

    private static final Duration MAX_UNBONDING = Duration.ofDays(365);
    private static final Duration MIN_ROUND = Duration.ofSeconds(1);
    private static final long MIN_RESOURCE_LIMIT = 1_000_000;
    private static final int MIN_HEARTBEATS = 6;

    /** 31 validators with 10⁹ units each, 14 days, an hour, a minute, 60 rounds, and 10 percent. */
    public static final StakingTerms DEFAULT = new StakingTerms(
            31, Amount.of(1_000_000_000), Duration.ofDays(14), Duration.ofHours(1), Duration.ofMinutes(1), 60, 10);

    /** Checks the bounds. */
    public StakingTerms {
        Objects.requireNonNull(minStake, "minStake");
        require(maxValidators >= 1 && maxValidators <= MAX_VALIDATORS, "1 to 100 validators are elected");
        require(minStake.units() >= MIN_STAKE, "the minimum stake is at least " + MIN_STAKE + " units");
        require(round.compareTo(MIN_ROUND) >= 0, "a round must last at least a second");
        require(electionInterval.compareTo(round) >= 0, "the election interval is at least a round");
        require(unbonding.compareTo(MAX_UNBONDING) <= 0, "unbonding takes at most 365 days");
        require(
                unbonding.compareTo(electionInterval) >= 0
                        && unbonding.compareTo(electionInterval.multipliedBy(MAX_ERAS)) <= 0,
                "unbonding takes 1 to " + MAX_ERAS + " election intervals");
        require(isWhole(unbonding) && isWhole(electionInterval) && isWhole(round), "times are whole milliseconds");
        require(maxMissedRounds >= 2, "the limit of missed rounds must be at least 2");
        require(slashPercent >= 1 && slashPercent <= 100, "slashing must be 1 to 100 percent");
    }

    private static boolean isWhole(Duration time) {
        return time.equals(Duration.ofMillis(time.toMillis()));
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException("in the staking terms " + rule);
        }
    }

    /** Returns a copy with another number of validators and minimum stake. */
    public StakingTerms withSeats(int validators, Amount stake) {
        return new StakingTerms(validators, stake, unbonding, electionInterval, round, maxMissedRounds, slashPercent);
    }

    /** Returns the maximum heartbeat interval at which an idle ledger renews light clients' checkpoints in time. */
    public Duration maxHeartbeat() {
        return Duration.ofMillis(unbonding.toMillis() / MIN_HEARTBEATS);
    }

    /**
     * Whether the parameters are valid for a proof-of-stake ledger: a heartbeat of at most {@link #maxHeartbeat}, and a
     * resource limit of at least 1,000,000, which is enough to close any round.
     */
    public boolean allows(Parameters parameters) {
        return parameters.heartbeatMs() > 0
                && parameters.heartbeatMs() <= maxHeartbeat().toMillis()
                && parameters.maxResourceLimit() >= MIN_RESOURCE_LIMIT;
    }

    /**
     * Validates a genesis or recovery configuration for a proof-of-stake ledger.
     *
     * @throws IllegalArgumentException if it is invalid; the message states what is required
     */
    public void requireFits(LedgerConfig config) {
        if (config.validators().size() > maxValidators) {
            throw new IllegalArgumentException("the staking terms allow at most " + maxValidators + " validators");
        }
        if (!allows(config.parameters())) {
            throw new IllegalArgumentException("with these staking terms heartbeat_ms is from 1 to "
                    + maxHeartbeat().toMillis() + ", and max_resource_limit at least " + MIN_RESOURCE_LIMIT);
        }
    }
}
