package org.tallystick.contract.staking;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.Era;
import org.tallystick.contract.staking.StakingRecords.Seat;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/**
 * The history of validator sets. An era is the epochs between two elections or recoveries. It is retained for the unbonding
 * period after it ends; until then its stake stays locked and its evidence is accepted.
 */
record EraHistory(StakingTables tables) {
    /** More than one, so that pruning keeps up with new eras. */
    private static final int PRUNE_BATCH_SIZE = 2;

    /** The newest era, keyed by its first epoch. After an election it takes effect only after the next block. */
    StateMap.Entry<Long, Era> latest(StateReader state) {
        return tables.eras().entries(state).last().orElseThrow();
    }

    /** Adds the era that results from an election. */
    void add(CallContext context, long epoch, List<Seat> seats) {
        tables.eras().put(context, epoch, new Era(latest(context).key(), Optional.empty(), seats));
    }

    /** Records that an elected era has started, or that a recovery has activated other validators. */
    void settle(SystemContext context) {
        ValidatorSet active = context.config().validators();
        StateMap.Entry<Long, Era> latest = latest(context);
        if (latest.key() > active.epoch()) {
            return;
        }
        Optional<Instant> now = Optional.of(context.timestamp());
        Era era = latest.value();
        if (era.began().isEmpty()) {
            tables.eras().put(context, latest.key(), new Era(era.previous(), now, era.seats()));
        }
        if (!validators(active.epoch(), era.seats()).equals(active)) {
            long previous = latest.key() == active.epoch() ? era.previous() : latest.key();
            tables.eras().put(context, active.epoch(), new Era(previous, now, seatsOf(context, active)));
            tables.electionWanted().set(context, true);
        }
        pruneExpired(context);
    }

    /** The seats of unelected validators, each weighted by its eligible stake, if any. */
    List<Seat> seatsOf(StateReader state, ValidatorSet validators) {
        List<Seat> seats = new ArrayList<>();
        for (int i = 0; i < validators.size(); i++) {
            Validator validator = validators.get(i);
            Amount stake = tables.keys()
                    .get(state, validator.key())
                    .filter(operator -> isElectableAs(state, operator, validator))
                    .map(operator -> tables.pool(state, operator).tokens())
                    .orElse(Amount.ZERO);
            seats.add(new Seat(validator, validators.power(i), stake));
        }
        return seats;
    }

    private boolean isElectableAs(StateReader state, AccountId operator, Validator validator) {
        Validator registered =
                tables.candidates().get(state, operator).orElseThrow().validator();
        return registered.key().equals(validator.key())
                && registered.node().equals(validator.node())
                && tables.ranks().get(state, operator).isPresent();
    }

    private void pruneExpired(CallContext context) {
        List<StateMap.Entry<Long, Era>> oldest = tables.eras().entries(context).first(PRUNE_BATCH_SIZE + 1);
        for (int i = 0; i + 1 < oldest.size(); i++) {
            if (isReleased(context, oldest.get(i).key(), context.timestamp())) {
                tables.eras().remove(context, oldest.get(i).key());
            }
        }
    }

    /**
     * When an era's stake can no longer be slashed; empty while the era lasts. For a pruned era the result is later than the
     * true time, but also in the past.
     */
    Optional<Instant> releasedAt(StateReader state, long era) {
        return following(state, era)
                .flatMap(Era::began)
                .map(end -> end.plus(tables.terms(state).unbonding()));
    }

    private boolean isReleased(StateReader state, long era, Instant now) {
        return releasedAt(state, era).filter(time -> !now.isBefore(time)).isPresent();
    }

    private Optional<Era> following(StateReader state, long epoch) {
        return tables.eras().entries(state).after(epoch).first(1).stream()
                .findFirst()
                .map(StateMap.Entry::value);
    }

    /** The era of an epoch that has started, while its stake can still be slashed. */
    Optional<StateMap.Entry<Long, Era>> slashableEra(StateReader state, long epoch, Instant now) {
        long first = following(state, epoch)
                .map(Era::previous)
                .orElseGet(() -> latest(state).key());
        return tables.eras()
                .get(state, first)
                .filter(era -> !isReleased(state, first, now))
                .map(era -> new StateMap.Entry<>(first, era));
    }

    /** The latest era in which a voting key has power now, or is about to. */
    Optional<Long> latestEraOf(StateReader state, PublicKey key) {
        StateMap.Entry<Long, Era> latest = latest(state);
        if (seatOf(latest.value(), key).isPresent()) {
            return Optional.of(latest.key());
        }
        long previous = latest.value().previous();
        boolean isOnItsWayOut = latest.value().began().isEmpty()
                && seatOf(tables.eras().get(state, previous).orElseThrow(), key).isPresent();
        return isOnItsWayOut ? Optional.of(previous) : Optional.empty();
    }

    static Optional<Seat> seatOf(Era era, PublicKey key) {
        return era.seats().stream()
                .filter(seat -> seat.validator().key().equals(key))
                .findFirst();
    }

    static ValidatorSet validators(long epoch, List<Seat> seats) {
        return new ValidatorSet(
                epoch,
                seats.stream().map(Seat::validator).toList(),
                seats.stream().map(Seat::power).toList());
    }
}
