package org.tallystick.contract.staking;

import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingRecords.AnnounceReady;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.CloseRound;
import org.tallystick.contract.staking.StakingRecords.Election;
import org.tallystick.contract.staking.StakingRecords.ExtendRound;
import org.tallystick.contract.staking.StakingRecords.NotDue;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Round;
import org.tallystick.contract.staking.StakingRecords.RoundClosed;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.UptimeRules.Status;
import org.tallystick.contract.staking.UptimeRules.Uptime;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;

/**
 * Rounds, at whose end fees are distributed and downtime is counted. A round opens only when there is something to settle. An
 * election must know which validators are online now, so an election round lasts until they have had a turn as leader.
 */
record RoundRules(
        StakingTables tables,
        CandidateRegistry registry,
        EraHistory eras,
        RewardDistribution rewards,
        UptimeRules uptimeRules,
        ElectionRules elections) {

    private Round latest(StateReader state) {
        return tables.round().get(state).orElseThrow();
    }

    private static boolean isOpen(Round round, ValidatorSet active) {
        return !round.closed() && round.epoch() == active.epoch();
    }

    /** Returns the call that opens, extends or closes a round, if it would succeed in a block of the given height and time. */
    Optional<Call<Void>> step(StateReader state, ValidatorSet active, Amount fees, long height, Instant now) {
        Round round = latest(state);
        if (!isOpen(round, active)) {
            boolean hasWork = hasNewFees(state, fees) || needsElectionRound(state, round, active, now);
            return hasWork ? Optional.of(new OpenRound(round.number() + 1)) : Optional.empty();
        }
        if (now.isBefore(round.closesAt())) {
            return Optional.empty();
        }
        if (round.election().isEmpty() || !uptimeRules.awaitsProposers(state, active, round, height)) {
            return Optional.of(new CloseRound(round.number()));
        }
        long extendedAt = round.election().get().extendedAt();
        return extendedAt < height ? Optional.of(new ExtendRound(round.number(), extendedAt)) : Optional.empty();
    }

    private boolean needsElectionRound(StateReader state, Round previous, ValidatorSet active, Instant now) {
        return previous.epoch() != active.epoch() || hasRoundsToFollow(state) || isElectionNear(state, now);
    }

    private boolean hasNewFees(StateReader state, Amount fees) {
        return fees.compareTo(tables.leftOver().get(state).orElse(Amount.ZERO)) > 0;
    }

    private boolean hasRoundsToFollow(StateReader state) {
        return tables.roundsToFollow().get(state).orElse(0) > 0;
    }

    /** Whether no round is open or scheduled, unless governance starts an epoch. */
    boolean isSettled(StateReader state, Amount fees) {
        return latest(state).closed()
                && !hasNewFees(state, fees)
                && !hasRoundsToFollow(state)
                && !tables.electionWanted().get(state).orElse(false)
                && eras.latest(state).value().began().isPresent();
    }

    private boolean isElectionNear(StateReader state, Instant now) {
        return tables.electionWanted().get(state).orElse(false)
                && !now.plus(tables.terms(state).round()).isBefore(elections.nextElection(state));
    }

    /** The announcement of a voting key for the open round, if one is expected and still missing. */
    Optional<AnnounceReady> announcement(StateReader state, ValidatorSet active, PublicKey key) {
        Round round = latest(state);
        return isOpen(round, active)
                        && round.called().contains(key)
                        && !round.ready().contains(key)
                ? Optional.of(new AnnounceReady(key, round.number()))
                : Optional.empty();
    }

    private void requireStep(Call<Void> call, long round, SystemContext context) throws ContractRevert {
        Optional<Call<Void>> due = step(
                context,
                context.config().validators(),
                context.tokenBalance(FeesContract.ACCOUNT),
                context.height(),
                context.timestamp());
        if (!context.isOutermost() || !due.equals(Optional.of(call))) { // a proposal schedules an epoch itself
            throw new ContractRevert(new NotDue(round));
        }
    }

    void open(OpenRound call, SystemContext context) throws ContractRevert {
        requireStep(call, call.round(), context);
        eras.settle(context);
        ValidatorSet active = context.config().validators();
        Round previous = latest(context);
        long height = context.height();
        Optional<Election> election = Optional.empty();
        if (needsElectionRound(context, previous, active, context.timestamp())) {
            tables.electionWanted().set(context, false); // later changes need another round
            election = Optional.of(new Election(keysToCall(context, active), List.of(), height));
        }
        long epochSeenAt = previous.epoch() == active.epoch() ? previous.epochSeenAt() : height;
        Instant closesAt = context.timestamp().plus(tables.terms(context).round());
        tables.round()
                .set(context, new Round(call.round(), active.epoch(), epochSeenAt, height, closesAt, election, false));
    }

    private List<PublicKey> keysToCall(StateReader state, ValidatorSet active) {
        int seats = tables.terms(state).maxValidators();
        Stream<PublicKey> small = IntStream.range(0, active.size())
                .filter(i -> UptimeRules.isSmall(active, i))
                .mapToObj(i -> active.get(i).key());
        Stream<PublicKey> standby = registry.largest(state, seats + active.size()).stream()
                .map(operator -> tables.candidates()
                        .get(state, operator)
                        .orElseThrow()
                        .validator()
                        .key())
                .filter(key -> active.indexOf(key).isEmpty())
                .limit(seats);
        return Stream.concat(small, standby).toList();
    }

    void announce(AnnounceReady call, SystemContext context) throws ContractRevert {
        if (!context.sender().equals(AccountCodec.idOf(call.key()))
                || !announcement(context, context.config().validators(), call.key())
                        .equals(Optional.of(call))) {
            throw new ContractRevert(new NotDue(call.round()));
        }
        Round round = latest(context);
        Election election = round.election().orElseThrow();
        List<PublicKey> ready =
                Stream.concat(election.ready().stream(), Stream.of(call.key())).toList();
        tables.round().set(context, round.with(new Election(election.called(), ready, election.extendedAt())));
    }

    void extend(ExtendRound call, SystemContext context) throws ContractRevert {
        requireStep(call, call.round(), context);
        Round round = latest(context);
        tables.round().set(context, round.with(new Election(round.called(), round.ready(), context.height())));
    }

    void close(CloseRound call, SystemContext context) throws ContractRevert {
        requireStep(call, call.round(), context);
        Round round = latest(context);
        tables.round().set(context, round.asClosed());
        List<Uptime> uptimes = uptimeRules.measure(context, context.config().validators(), round, context.height());
        boolean wasUsed = hasNewFees(context, context.tokenBalance(FeesContract.ACCOUNT));
        distributeFees(round, uptimes, context);
        planRounds(elections.countAbsence(round, uptimes, context), wasUsed, context);
        if (round.election().isPresent()) {
            elections.elect(round, uptimes, context);
        }
    }

    /**
     * Election rounds continue until an absentee returns or is suspended. Without new fees their number is limited, or
     * two candidates that miss alternately could keep an idle ledger busy.
     */
    private void planRounds(ElectionRules.Absence absence, boolean wasUsed, CallContext context) {
        int planned = tables.roundsToFollow().get(context).orElse(0);
        int all = tables.terms(context).maxMissedRounds();
        int toFollow = switch (absence) {
            case NONE -> 0;
            case SUSPECTED -> wasUsed || planned == 0 ? all : planned - 1;
            case SUSPENDED -> all;
        };
        tables.roundsToFollow().set(context, toFollow);
    }

    /** Distributes the fees by voting power. Unearned portions are burned, so that no validator gains by censoring another. */
    private void distributeFees(Round round, List<Uptime> uptimes, SystemContext context) throws ContractRevert {
        ValidatorSet active = context.config().validators();
        Amount fees = context.tokenBalance(FeesContract.ACCOUNT);
        Amount distributed = Amount.ZERO;
        Amount paid = Amount.ZERO;
        Amount forfeited = uptimeRules.removeFormer(context, active);
        int rewarded = 0;
        for (int i = 0; i < active.size(); i++) {
            Uptime uptime = uptimes.get(i);
            Amount part = fees.times(active.power(i), active.totalPower(), RoundingMode.DOWN);
            Amount reward = part.plus(uptime.downtime().withheld());
            Amount withheld = Amount.ZERO;
            Optional<StateMap.Entry<AccountId, Candidate>> earner = registry.withKey(context, uptime.key())
                    .filter(found -> found.value().standing() != Standing.CONVICTED);
            if (earner.isEmpty() || uptime.status() == Status.ABSENT) {
                forfeited = forfeited.plus(reward);
            } else if (uptime.status() == Status.UNPROVEN) {
                withheld = reward;
            } else {
                rewards.credit(context, earner.get().key(), earner.get().value().commissionPercent(), reward);
                paid = paid.plus(reward);
                rewarded++;
            }
            uptimeRules.store(context, uptime, withheld);
            distributed = distributed.plus(part);
        }
        context.moveTokens(FeesContract.ACCOUNT, StakingContract.ACCOUNT, distributed);
        TokenBurner.burn(StakingContract.ACCOUNT, forfeited, context);
        tables.leftOver().set(context, fees.minus(distributed));
        context.emit(new RoundClosed(round.number(), rewarded, paid, forfeited));
    }
}
