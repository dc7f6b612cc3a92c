package org.tallystick.contract.staking;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.Elected;
import org.tallystick.contract.staking.StakingRecords.Era;
import org.tallystick.contract.staking.StakingRecords.Round;
import org.tallystick.contract.staking.StakingRecords.Seat;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.Suspended;
import org.tallystick.contract.staking.ValidatorElection.Contender;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** Tracks downtime and runs the validator election when a round closes. */
record ElectionRules(StakingTables tables, CandidateRegistry registry, EraHistory eras) {

    /** The most severe outcome of a round, in ascending order. */
    enum Absence {
        NONE,
        MISSED,
        SUSPENDED
    }

    /** Counts a miss for each validator and standby candidate that did not attest, and suspends those with too many. */
    Absence countAbsence(Round round, SystemContext context) {
        List<PublicKey> validators = context.config().validators().validators().stream()
                .map(Validator::key)
                .toList();
        return Collections.max(
                List.of(countAbsence(validators, round, context), countAbsence(round.called(), round, context)));
    }

    private Absence countAbsence(List<PublicKey> expected, Round round, CallContext context) {
        int maxMissed = tables.terms(context).maxMissedRounds();
        List<AccountId> suspended = new ArrayList<>();
        boolean anyMissed = false;
        for (PublicKey key : expected) {
            Optional<StateMap.Entry<AccountId, Candidate>> found =
                    registry.withKey(context, key).filter(entry -> entry.value().standing() == Standing.GOOD);
            if (found.isEmpty()) {
                continue;
            }
            AccountId operator = found.get().key();
            Candidate candidate = found.get().value();
            int missed = round.signers().contains(key) ? 0 : Math.min(candidate.missedRounds(), maxMissed - 1) + 1;
            anyMissed |= missed > 0;
            if (missed == maxMissed) {
                registry.update(context, operator, candidate.with(Standing.SUSPENDED, missed));
                suspended.add(operator);
            } else if (missed != candidate.missedRounds()) {
                tables.candidates().put(context, operator, candidate.with(Standing.GOOD, missed));
            }
        }
        if (!suspended.isEmpty()) {
            context.emit(new Suspended(suspended));
            return Absence.SUSPENDED;
        }
        return anyMissed ? Absence.MISSED : Absence.NONE;
    }

    /** The earliest time at which an election may end the latest era, which must have started. */
    Instant nextElection(StateReader state) {
        Optional<Instant> began = eras.latest(state).value().began();
        return began.map(time -> time.plus(tables.terms(state).electionInterval()))
                .orElse(Instant.MAX);
    }

    /**
     * Starts an epoch if the seats change, or unbonding stake is waiting for the era to end. Without contenders the validators
     * stay. The election is deferred while the attesters would not form a quorum, which would stall the ledger.
     */
    void elect(Round round, SystemContext context) {
        Era era = eras.latest(context).value();
        List<Contender> contenders = contenders(era, round, context);
        if (!isBackedByStake(era, contenders)) {
            return; // a registration or a resumption triggers the next round
        }
        List<Seat> seats = ValidatorElection.elect(
                era.seats(), contenders, tables.terms(context).maxValidators());
        boolean isWanted = !seats.isEmpty()
                && (!seats.equals(era.seats())
                        || tables.stakeLeft().get(context).orElse(false));
        if (isWanted && !schedule(seats, round, context)) {
            tables.electionWanted().set(context, true);
        }
    }

    /**
     * Whether a quorum of the validators has been backed by stake in this era. A recovery may appoint validators without stake,
     * and an election without them would hand the ledger to any candidate, however small. Validators that can defer the
     * election could halt the ledger anyway.
     */
    private static boolean isBackedByStake(Era era, List<Contender> contenders) {
        Stream<Validator> fromTheStart =
                era.seats().stream().filter(seat -> !seat.weight().isZero()).map(Seat::validator);
        Stream<Validator> now = contenders.stream().filter(Contender::signed).map(Contender::validator);
        return hasQuorum(
                EraHistory.validators(0, era.seats()),
                Stream.concat(fromTheStart, now).map(Validator::key).toList());
    }

    private boolean schedule(List<Seat> seats, Round round, SystemContext context) {
        long epoch = context.config().epoch();
        ValidatorSet next = EraHistory.validators(epoch + 1, seats);
        boolean isChangePending = context.decidedConfig().epoch() != epoch;
        if (isChangePending
                || context.timestamp().isBefore(nextElection(context))
                || !hasQuorum(next, round.signers())) {
            return false;
        }
        GovernanceState.elect(context.stateOf(GovernanceContract.ID), context.config(), next);
        eras.add(context, next.epoch(), seats);
        tables.stakeLeft().set(context, false);
        context.emit(new Elected(next.epoch(), next.size()));
        return true;
    }

    static boolean hasQuorum(ValidatorSet validators, List<PublicKey> signers) {
        return validators.powerOf(i -> signers.contains(validators.get(i).key())) >= validators.quorum();
    }

    /** The validators in order, then the standby candidates that attested. */
    private List<Contender> contenders(Era era, Round round, StateReader state) {
        List<Contender> contenders = new ArrayList<>();
        for (Seat seat : era.seats()) {
            contender(seat.validator().key(), Optional.of(seat), round, state)
                    .filter(found ->
                            // a recovery may assign a different node
                            found.validator().node().equals(seat.validator().node()))
                    .ifPresent(contenders::add);
        }
        for (PublicKey key : round.called()) {
            contender(key, Optional.empty(), round, state)
                    .filter(Contender::signed)
                    .ifPresent(contenders::add);
        }
        return contenders;
    }

    private Optional<Contender> contender(PublicKey key, Optional<Seat> seat, Round round, StateReader state) {
        boolean signed = round.signers().contains(key);
        return registry.withKey(state, key)
                .flatMap(found -> registry.electableStake(state, found.key())
                        .map(stake -> new Contender(found.value().validator(), stake, seat, signed)));
    }
}
