package org.tallystick.contract.staking;

import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingRecords.Attest;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.CloseRound;
import org.tallystick.contract.staking.StakingRecords.NotDue;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Round;
import org.tallystick.contract.staking.StakingRecords.RoundClosed;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;

/**
 * Attestation rounds, which measure validator uptime. Each validator signs the round's block in a separate transaction that any
 * leader can include, and the round closes a fixed time after a quorum has signed. Uptime therefore does not depend on which
 * votes reach a certificate, or how fast. A round opens only when there is something to settle.
 */
record RoundRules(
        StakingTables tables,
        CandidateRegistry registry,
        EraHistory eras,
        RewardDistribution rewards,
        ElectionRules elections) {

    private Round latest(StateReader state) {
        return tables.round().get(state).orElseThrow();
    }

    private static boolean isOpen(Round round, ValidatorSet active) {
        return !round.closed() && round.epoch() == active.epoch();
    }

    /** Returns the call that opens the next round or closes the current one, if it would succeed at the given time. */
    Optional<Call<Void>> step(StateReader state, ValidatorSet active, Amount fees, Instant now) {
        Round round = latest(state);
        if (isOpen(round, active)) {
            return round.closesAt().filter(time -> !now.isBefore(time)).map(time -> new CloseRound(round.number()));
        }
        boolean hasWork =
                round.epoch() != active.epoch() || isNeededImmediately(state, fees) || isElectionNear(state, now);
        return hasWork ? Optional.of(new OpenRound(round.number() + 1)) : Optional.empty();
    }

    private boolean hasNewFees(StateReader state, Amount fees) {
        return fees.compareTo(tables.leftOver().get(state).orElse(Amount.ZERO)) > 0;
    }

    private boolean isNeededImmediately(StateReader state, Amount fees) {
        return hasNewFees(state, fees) || tables.roundsToFollow().get(state).orElse(0) > 0;
    }

    /** Whether no round is open or scheduled, unless governance starts an epoch. */
    boolean isSettled(StateReader state, Amount fees) {
        return latest(state).closed()
                && !isNeededImmediately(state, fees)
                && !tables.electionWanted().get(state).orElse(false)
                && eras.latest(state).value().began().isPresent();
    }

    private boolean isElectionNear(StateReader state, Instant now) {
        return tables.electionWanted().get(state).orElse(false)
                && !now.plus(tables.terms(state).round()).isBefore(elections.nextElection(state));
    }

    /** The attestation of a voting key for the open round, if one is expected and still missing. */
    Optional<Attest> attestation(StateReader state, ValidatorSet active, PublicKey key) {
        Round round = latest(state);
        boolean isRequested = active.indexOf(key).isPresent() || round.called().contains(key);
        return isOpen(round, active) && isRequested && !round.signers().contains(key)
                ? Optional.of(new Attest(key, round.number(), round.block()))
                : Optional.empty();
    }

    private void requireStep(Call<Void> call, long round, SystemContext context) throws ContractRevert {
        Optional<Call<Void>> due = step(
                context,
                context.config().validators(),
                context.tokenBalance(FeesContract.ACCOUNT),
                context.timestamp());
        if (!context.isOutermost() || !due.equals(Optional.of(call))) { // a proposal schedules an epoch itself
            throw new ContractRevert(new NotDue(round));
        }
    }

    void open(OpenRound call, SystemContext context) throws ContractRevert {
        requireStep(call, call.round(), context);
        eras.settle(context);
        tables.electionWanted().set(context, false); // later changes need another round
        ValidatorSet active = context.config().validators();
        int seats = tables.terms(context).maxValidators();
        List<PublicKey> called = registry.largest(context, seats + active.size()).stream()
                .map(operator -> tables.candidates()
                        .get(context, operator)
                        .orElseThrow()
                        .validator()
                        .key())
                .filter(key -> active.indexOf(key).isEmpty())
                .limit(seats)
                .toList();
        Hash block = context.blockHash(context.height() - 1).orElseThrow();
        tables.round()
                .set(
                        context,
                        new Round(call.round(), active.epoch(), block, called, List.of(), Optional.empty(), false));
    }

    void attest(Attest call, SystemContext context) throws ContractRevert {
        ValidatorSet active = context.config().validators();
        if (!context.sender().equals(AccountCodec.idOf(call.key()))
                || !attestation(context, active, call.key()).equals(Optional.of(call))) {
            throw new ContractRevert(new NotDue(call.round()));
        }
        Round round = latest(context);
        List<PublicKey> signers =
                Stream.concat(round.signers().stream(), Stream.of(call.key())).toList();
        Optional<Instant> closesAt = round.closesAt();
        if (closesAt.isEmpty() && ElectionRules.hasQuorum(active, signers)) {
            closesAt =
                    Optional.of(context.timestamp().plus(tables.terms(context).round()));
        }
        tables.round()
                .set(
                        context,
                        new Round(
                                round.number(),
                                round.epoch(),
                                round.block(),
                                round.called(),
                                signers,
                                closesAt,
                                false));
    }

    void close(CloseRound call, SystemContext context) throws ContractRevert {
        requireStep(call, call.round(), context);
        Round round = latest(context);
        tables.round()
                .set(
                        context,
                        new Round(
                                round.number(),
                                round.epoch(),
                                round.block(),
                                round.called(),
                                List.of(),
                                round.closesAt(),
                                true));
        boolean wasUsed = hasNewFees(context, context.tokenBalance(FeesContract.ACCOUNT));
        distributeFees(round, context);
        planRounds(elections.countAbsence(round, context), wasUsed, context);
        elections.elect(round, context);
    }

    /**
     * After a miss, rounds continue until the absentee attests or is suspended. Without new fees their number is limited, or
     * two candidates that miss alternately could keep an idle ledger busy.
     */
    private void planRounds(ElectionRules.Absence absence, boolean wasUsed, CallContext context) {
        int planned = tables.roundsToFollow().get(context).orElse(0);
        int all = tables.terms(context).maxMissedRounds();
        int toFollow = switch (absence) {
            case NONE -> 0;
            case MISSED -> wasUsed || planned == 0 ? all : planned - 1;
            case SUSPENDED -> all;
        };
        tables.roundsToFollow().set(context, toFollow);
    }

    /** Distributes the fees by voting power. Unearned portions are burned, so that no validator gains by censoring another. */
    private void distributeFees(Round round, SystemContext context) throws ContractRevert {
        ValidatorSet active = context.config().validators();
        Amount fees = context.tokenBalance(FeesContract.ACCOUNT);
        Amount paid = Amount.ZERO;
        Amount forfeited = Amount.ZERO;
        int signed = 0;
        for (int i = 0; i < active.size(); i++) {
            Amount part = fees.times(active.power(i), active.totalPower(), RoundingMode.DOWN);
            boolean hasSigned = round.signers().contains(active.get(i).key());
            Optional<StateMap.Entry<AccountId, Candidate>> earner = registry.withKey(
                            context, active.get(i).key())
                    .filter(found -> hasSigned && found.value().standing() != Standing.CONVICTED);
            if (earner.isPresent()) {
                rewards.credit(context, earner.get().key(), earner.get().value().commissionPercent(), part);
                paid = paid.plus(part);
            } else {
                forfeited = forfeited.plus(part);
            }
            signed += hasSigned ? 1 : 0;
        }
        context.moveTokens(FeesContract.ACCOUNT, StakingContract.ACCOUNT, paid);
        TokenBurner.burn(tables, FeesContract.ACCOUNT, forfeited, context);
        tables.leftOver().set(context, fees.minus(paid).minus(forfeited));
        context.emit(new RoundClosed(round.number(), signed, paid, forfeited));
    }
}
