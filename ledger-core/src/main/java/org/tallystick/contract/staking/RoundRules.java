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
 * Rounds, by which the ledger learns who keeps it. Each validator signs the round's block in a transaction of its own, which
 * any leader can include; the round closes a stated time after a quorum has. So it does not matter whose votes stand in a
 * certificate, or how fast they came. A round opens only when it has something to settle.
 */
record RoundRules(StakingTables tables, CandidateRoll roll, EraBook eras, RewardBook rewards, ElectionRules elections) {

    private Round latest(StateReader state) {
        return tables.round().get(state).orElseThrow();
    }

    private static boolean isOpen(Round round, ValidatorSet inForce) {
        return !round.closed() && round.epoch() == inForce.epoch();
    }

    /** The call that opens the next round or closes the open one, if it would succeed at a time. */
    Optional<Call<Void>> step(StateReader state, ValidatorSet inForce, Amount fees, Instant now) {
        Round round = latest(state);
        if (isOpen(round, inForce)) {
            return round.closesAt().filter(time -> !now.isBefore(time)).map(time -> new CloseRound(round.number()));
        }
        boolean hasWork = round.epoch() != inForce.epoch() || isNeededAtOnce(state, fees) || isElectionNear(state, now);
        return hasWork ? Optional.of(new OpenRound(round.number() + 1)) : Optional.empty();
    }

    private boolean hasNewFees(StateReader state, Amount fees) {
        return fees.compareTo(tables.leftOver().get(state).orElse(Amount.ZERO)) > 0;
    }

    private boolean isNeededAtOnce(StateReader state, Amount fees) {
        return hasNewFees(state, fees) || tables.roundsToFollow().get(state).orElse(0) > 0;
    }

    /** Whether no round is open or to come, unless governors begin an epoch. */
    boolean isSettled(StateReader state, Amount fees) {
        return latest(state).closed()
                && !isNeededAtOnce(state, fees)
                && !tables.electionWanted().get(state).orElse(false)
                && eras.latest(state).value().began().isPresent();
    }

    private boolean isElectionNear(StateReader state, Instant now) {
        return tables.electionWanted().get(state).orElse(false)
                && !now.plus(tables.terms(state).round()).isBefore(elections.nextElection(state));
    }

    /** The call with which a voting key signs the open round, if it is asked to and has not yet. */
    Optional<Attest> attestation(StateReader state, ValidatorSet inForce, PublicKey key) {
        Round round = latest(state);
        boolean isAsked = inForce.indexOf(key).isPresent() || round.called().contains(key);
        return isOpen(round, inForce) && isAsked && !round.signers().contains(key)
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
        tables.electionWanted().set(context, false); // what changes from now on needs a further round
        ValidatorSet inForce = context.config().validators();
        int seats = tables.terms(context).maxValidators();
        List<PublicKey> called = roll.largest(context, seats + inForce.size()).stream()
                .map(operator -> tables.candidates()
                        .get(context, operator)
                        .orElseThrow()
                        .validator()
                        .key())
                .filter(key -> inForce.indexOf(key).isEmpty())
                .limit(seats)
                .toList();
        Hash block = context.blockHash(context.height() - 1).orElseThrow();
        tables.round()
                .set(
                        context,
                        new Round(call.round(), inForce.epoch(), block, called, List.of(), Optional.empty(), false));
    }

    void attest(Attest call, SystemContext context) throws ContractRevert {
        ValidatorSet inForce = context.config().validators();
        if (!context.sender().equals(AccountCodec.idOf(call.key()))
                || !attestation(context, inForce, call.key()).equals(Optional.of(call))) {
            throw new ContractRevert(new NotDue(call.round()));
        }
        Round round = latest(context);
        List<PublicKey> signers =
                Stream.concat(round.signers().stream(), Stream.of(call.key())).toList();
        Optional<Instant> closesAt = round.closesAt();
        if (closesAt.isEmpty() && ElectionRules.hasQuorum(inForce, signers)) {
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
        shareFees(round, context);
        planRounds(elections.countAbsence(round, context), wasUsed, context);
        elections.elect(round, context);
    }

    /**
     * After a miss, rounds follow until the absent one has signed or is suspended. Without new fees they are counted down,
     * or two candidates that miss in turns could keep an unused ledger busy.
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

    /** Divides the fees by power. A part that is not earned is burned, so that none gains by keeping another from signing. */
    private void shareFees(Round round, SystemContext context) throws ContractRevert {
        ValidatorSet inForce = context.config().validators();
        Amount fees = context.tokenBalance(FeesContract.ACCOUNT);
        Amount paid = Amount.ZERO;
        Amount forfeited = Amount.ZERO;
        int signed = 0;
        for (int i = 0; i < inForce.size(); i++) {
            Amount part = fees.times(inForce.power(i), inForce.totalPower(), RoundingMode.DOWN);
            boolean hasSigned = round.signers().contains(inForce.get(i).key());
            Optional<StateMap.Entry<AccountId, Candidate>> earner = roll.withKey(
                            context, inForce.get(i).key())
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
