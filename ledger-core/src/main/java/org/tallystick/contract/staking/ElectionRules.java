package org.tallystick.contract.staking;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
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
import org.tallystick.contract.staking.UptimeRules.Status;
import org.tallystick.contract.staking.UptimeRules.Uptime;
import org.tallystick.contract.staking.ValidatorElection.Contender;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** Tracks downtime and runs the validator election when a round closes. */
record ElectionRules(StakingTables tables, CandidateRegistry registry, EraHistory eras) {

    /** The most severe outcome of a round, in ascending order. */
    enum Absence {
        NONE,
        SUSPECTED,
        SUSPENDED
    }

    /** The effect of a round on a candidate's consecutive missed rounds. */
    private enum MissCount {
        RESET,
        KEEP,
        INCREMENT
    }

    /** A candidate's result in a round; {@code isSuspected} if further rounds can show whether it is offline. */
    private record Attendance(PublicKey key, MissCount missCount, boolean isSuspected) {}

    /** Counts the missed rounds of validators and standby candidates, and suspends those with too many. */
    Absence countAbsence(Round round, List<Uptime> uptimes, SystemContext context) {
        ValidatorSet active = context.config().validators();
        List<Attendance> validators = IntStream.range(0, active.size())
                .mapToObj(i -> attendance(round, uptimes.get(i), UptimeRules.isSmall(active, i)))
                .toList();
        List<Attendance> standby = standby(round, active)
                .map(key -> round.ready().contains(key)
                        ? new Attendance(key, MissCount.RESET, false)
                        : new Attendance(key, MissCount.INCREMENT, true))
                .toList();
        return Collections.max(
                List.of(countAbsence(validators, round, context), countAbsence(standby, round, context)));
    }

    private static Attendance attendance(Round round, Uptime uptime, boolean isSmall) {
        PublicKey key = uptime.key();
        if (uptime.status() == Status.ABSENT
                || (round.called().contains(key) && !round.ready().contains(key) && !uptime.proposedInRound())) {
            return new Attendance(key, MissCount.INCREMENT, true);
        }
        MissCount missCount = uptime.exceedsTolerance() ? MissCount.KEEP : MissCount.RESET;
        return new Attendance(key, missCount, uptime.status() == Status.UNPROVEN && !isSmall);
    }

    private static Stream<PublicKey> standby(Round round, ValidatorSet active) {
        return round.called().stream().filter(key -> active.indexOf(key).isEmpty());
    }

    /** The keys that proposed a block in the round, or announced readiness without their missed turns contradicting it. */
    private static List<PublicKey> online(Round round, List<Uptime> uptimes, ValidatorSet active) {
        Stream<PublicKey> validators = uptimes.stream()
                .filter(uptime -> uptime.proposedInRound()
                        || (round.ready().contains(uptime.key()) && !uptime.exceedsTolerance()))
                .map(Uptime::key);
        return Stream.concat(validators, standby(round, active).filter(round.ready()::contains))
                .toList();
    }

    private Absence countAbsence(List<Attendance> attendances, Round round, CallContext context) {
        int maxMissed = tables.terms(context).maxMissedRounds();
        List<AccountId> suspended = new ArrayList<>();
        boolean anySuspected = false;
        for (Attendance attendance : attendances) {
            Optional<StateMap.Entry<AccountId, Candidate>> found = registry.withKey(context, attendance.key())
                    .filter(entry -> entry.value().standing() == Standing.GOOD);
            if (found.isEmpty()) {
                continue;
            }
            AccountId operator = found.get().key();
            Candidate candidate = found.get().value();
            int missed = switch (attendance.missCount()) {
                case RESET -> 0;
                case KEEP -> candidate.missedRounds();
                case INCREMENT -> Math.min(candidate.missedRounds(), maxMissed - 1) + 1;
            };
            anySuspected |= attendance.isSuspected();
            // A validator that resumed in its seat has until the next election round to propose a block.
            boolean hadChance = attendance.missCount() == MissCount.INCREMENT
                    || round.election().isPresent();
            if (missed == maxMissed && hadChance) {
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
        return anySuspected ? Absence.SUSPECTED : Absence.NONE;
    }

    /** The earliest time at which an election may end the latest era, which must have started. */
    Instant nextElection(StateReader state) {
        Optional<Instant> began = eras.latest(state).value().began();
        return began.map(time -> time.plus(tables.terms(state).electionInterval()))
                .orElse(Instant.MAX);
    }

    /**
     * Starts an epoch if the seats change, or unbonding stake is waiting for the era to end. Without contenders the validators
     * stay. The election is deferred while the online validators would not form a quorum, which would stall the ledger.
     */
    void elect(Round round, List<Uptime> uptimes, SystemContext context) {
        Era era = eras.latest(context).value();
        List<PublicKey> online = online(round, uptimes, context.config().validators());
        List<Contender> contenders = contenders(era, online, context);
        if (!isBackedByStake(era, contenders)) {
            return; // a registration or a resumption triggers the next round
        }
        List<Seat> seats = ValidatorElection.elect(
                era.seats(), contenders, tables.terms(context).maxValidators());
        boolean isWanted = !seats.isEmpty()
                && (!seats.equals(era.seats())
                        || tables.stakeLeft().get(context).orElse(false));
        if (isWanted && !schedule(seats, online, context)) {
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
        Stream<Validator> now = contenders.stream().filter(Contender::online).map(Contender::validator);
        return hasQuorum(
                EraHistory.validators(0, era.seats()),
                Stream.concat(fromTheStart, now).map(Validator::key).toList());
    }

    private boolean schedule(List<Seat> seats, List<PublicKey> online, SystemContext context) {
        long epoch = context.config().epoch();
        ValidatorSet next = EraHistory.validators(epoch + 1, seats);
        boolean isChangePending = context.decidedConfig().epoch() != epoch;
        if (isChangePending || context.timestamp().isBefore(nextElection(context)) || !hasQuorum(next, online)) {
            return false;
        }
        GovernanceState.elect(context.stateOf(GovernanceContract.ID), context.config(), next);
        eras.add(context, next.epoch(), seats);
        tables.stakeLeft().set(context, false);
        context.emit(new Elected(next.epoch(), next.size()));
        return true;
    }

    private static boolean hasQuorum(ValidatorSet validators, List<PublicKey> keys) {
        return validators.powerOf(i -> keys.contains(validators.get(i).key())) >= validators.quorum();
    }

    /** The validators in order, then the standby candidates that are ready. */
    private List<Contender> contenders(Era era, List<PublicKey> online, StateReader state) {
        List<Contender> contenders = new ArrayList<>();
        for (Seat seat : era.seats()) {
            contender(
                            seat.validator().key(),
                            Optional.of(seat),
                            online.contains(seat.validator().key()),
                            state)
                    .filter(found ->
                            // a recovery may assign a different node
                            found.validator().node().equals(seat.validator().node()))
                    .ifPresent(contenders::add);
        }
        for (PublicKey key : online) {
            if (EraHistory.seatOf(era, key).isEmpty()) {
                contender(key, Optional.empty(), true, state).ifPresent(contenders::add);
            }
        }
        return contenders;
    }

    private Optional<Contender> contender(PublicKey key, Optional<Seat> seat, boolean online, StateReader state) {
        return registry.withKey(state, key)
                .flatMap(found -> registry.electableStake(state, found.key())
                        .map(stake -> new Contender(found.value().validator(), stake, seat, online)));
    }
}
