package org.tallystick.contract.staking;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.Downtime;
import org.tallystick.contract.staking.StakingRecords.Round;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.ValidatorSet;

/**
 * Measures validator uptime by the proposers of the blocks in the chain. A signature or a transaction can be produced after the
 * fact, but a block must be built on the current state and win a quorum within its view.
 *
 * <p>Turns are derived from the number of blocks: each block takes at least one view, so a validator has had a turn during any
 * {@linkplain ValidatorSet#turnInterval turn interval} of blocks in one epoch. An idle or stalled ledger therefore counts against
 * no validator. A {@code height} parameter is that of the block being executed.
 */
record UptimeRules(StakingTables tables) {
    /** The number of consecutive turns that a validator may miss without loss. */
    static final int TOLERATED_TURNS = 2;

    /** A block's proposer is recorded at the end of the next block. */
    private static final int RECORDING_DELAY = 2;

    private static final int ELECTION_BLOCKS_PER_VALIDATOR = 4;
    private static final int MIN_ELECTION_BLOCKS = 16;

    /** What the chain proves about a validator at the end of a round. */
    enum Status {
        /** It proposed a block in the round, or within its turn interval. Its rewards are paid. */
        ACTIVE,
        /** It has no recent block, but no new turn counts against it. Its rewards are withheld. */
        UNPROVEN,
        /** It missed another turn, beyond the tolerated number. Its rewards are burned. */
        ABSENT
    }

    /**
     * A validator's uptime at the end of a round.
     *
     * @param downtime the turns that it has missed up to now, and the rewards withheld before this round
     */
    record Uptime(PublicKey key, Status status, boolean proposedInRound, Downtime downtime) {
        boolean exceedsTolerance() {
            return downtime.missedTurns() > TOLERATED_TURNS;
        }
    }

    /** Returns the uptime of each validator, in the order of the set. */
    List<Uptime> measure(StateReader state, ValidatorSet validators, Round round, long height) {
        return IntStream.range(0, validators.size())
                .mapToObj(i -> measure(state, validators.get(i).key(), validators.turnInterval(i), round, height))
                .toList();
    }

    private Uptime measure(StateReader state, PublicKey key, long interval, Round round, long height) {
        long lastBlock = lastBlock(state, key);
        Downtime before = tables.downtimes().get(state, key).orElse(new Downtime(0, 0, Amount.ZERO));
        boolean proposedInRound = lastBlock >= round.openedAt();
        if (proposedInRound || isRecent(lastBlock, interval, height)) {
            return new Uptime(key, Status.ACTIVE, proposedInRound, new Downtime(lastBlock, 0, before.withheld()));
        }
        // The leader schedule restarts with each epoch, so an interval that spans two of them proves no turn.
        long from = Math.max(Math.max(lastBlock, before.countedUpTo()), round.epochSeenAt() - 1);
        long turns = Math.max(0, height - RECORDING_DELAY - from) / interval;
        long missed = (lastBlock > before.countedUpTo() ? 0 : before.missedTurns()) + turns;
        Status status = turns > 0 && missed > TOLERATED_TURNS ? Status.ABSENT : Status.UNPROVEN;
        return new Uptime(key, status, false, new Downtime(from + turns * interval, missed, before.withheld()));
    }

    /** Zero for a key that has never proposed a block. */
    private long lastBlock(StateReader state, PublicKey key) {
        return tables.lastBlocks().get(state, key).orElse(0L);
    }

    private static boolean isRecent(long lastBlock, long interval, long height) {
        return lastBlock > 0 && height - RECORDING_DELAY - lastBlock < interval;
    }

    /** Whether a validator has proposed a block within its turn interval. */
    boolean hasRecentBlock(StateReader state, ValidatorSet validators, int index, long height) {
        return isRecent(lastBlock(state, validators.get(index).key()), validators.turnInterval(index), height);
    }

    /**
     * Whether an election round needs more blocks, so that every validator that is not small can propose one. It waits only one
     * turn for a validator that was already absent.
     */
    boolean awaitsProposers(StateReader state, ValidatorSet validators, Round round, long height) {
        long recordedBlocks = height - RECORDING_DELAY - round.openedAt() + 1;
        return recordedBlocks < electionBlocks(validators)
                && IntStream.range(0, validators.size())
                        .filter(i -> !isSmall(validators, i))
                        .filter(i -> lastBlock(state, validators.get(i).key()) < round.openedAt())
                        .anyMatch(i -> recordedBlocks < validators.turnInterval(i)
                                || !wasAbsent(state, validators.get(i).key()));
    }

    private boolean wasAbsent(StateReader state, PublicKey key) {
        return tables.downtimes()
                .get(state, key)
                .filter(downtime -> downtime.missedTurns() > TOLERATED_TURNS)
                .isPresent();
    }

    /** Whether a validator has too little power to be guaranteed a turn in an election round. */
    static boolean isSmall(ValidatorSet validators, int index) {
        return validators.turnInterval(index) > electionBlocks(validators);
    }

    private static int electionBlocks(ValidatorSet validators) {
        return Math.max(MIN_ELECTION_BLOCKS, ELECTION_BLOCKS_PER_VALIDATOR * validators.size());
    }

    /** Stores a validator's downtime, with the rewards that remain withheld. */
    void store(CallContext context, Uptime uptime, Amount withheld) {
        if (uptime.status() != Status.ACTIVE) {
            Downtime downtime = uptime.downtime();
            tables.downtimes()
                    .put(context, uptime.key(), new Downtime(downtime.countedUpTo(), downtime.missedTurns(), withheld));
        } else if (tables.downtimes().get(context, uptime.key()).isPresent()) {
            tables.downtimes().remove(context, uptime.key());
        }
    }

    /** Removes the downtime of former validators, and returns their withheld rewards. */
    Amount removeFormer(CallContext context, ValidatorSet validators) {
        Amount withheld = Amount.ZERO;
        for (StateMap.Entry<PublicKey, Downtime> entry :
                tables.downtimes().entries(context).first(StakingTerms.MAX_VALIDATORS)) {
            if (validators.indexOf(entry.key()).isEmpty()) {
                tables.downtimes().remove(context, entry.key());
                withheld = withheld.plus(entry.value().withheld());
            }
        }
        return withheld;
    }
}
