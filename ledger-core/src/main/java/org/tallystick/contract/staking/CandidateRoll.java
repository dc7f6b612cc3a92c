package org.tallystick.contract.staking;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.AlreadyRegistered;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.KeyNotProven;
import org.tallystick.contract.staking.StakingRecords.KeyTaken;
import org.tallystick.contract.staking.StakingRecords.NameTaken;
import org.tallystick.contract.staking.StakingRecords.Position;
import org.tallystick.contract.staking.StakingRecords.Rank;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.contract.staking.StakingRecords.Registered;
import org.tallystick.contract.staking.StakingRecords.Resumed;
import org.tallystick.contract.staking.StakingRecords.StakeTooLow;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.UnknownCandidate;
import org.tallystick.contract.staking.StakingRecords.WrongStanding;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.internal.text.Names;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;

/** The candidates: their keys, names and standing, and their order by stake. */
record CandidateRoll(StakingTables tables, StateMap.Index<AccountId, Rank> byStake, EraBook eras) {

    /** Enters a candidate whose keys have both signed for the sender. Its stake is bonded afterwards. */
    void register(Register call, SystemContext context) throws ContractRevert {
        Amount minStake = tables.terms(context).minStake();
        if (tables.candidates().get(context, context.sender()).isPresent()) {
            throw new ContractRevert(new AlreadyRegistered());
        }
        if (call.stake().compareTo(minStake) < 0) {
            throw new ContractRevert(new StakeTooLow(minStake));
        }
        Validator validator = call.validator();
        Bytes message = Register.message(context.chainId(), context.sender(), validator);
        requireOwnKey(validator.key(), message, call.keySignature(), context);
        requireOwnKey(validator.node().key(), message, call.nodeSignature(), context);
        Optional<AccountId> holder = tables.names().get(context, nameKey(validator));
        if (holder.isPresent()) {
            takeNameFrom(holder.get(), context);
        }
        requireNoNameOfAnotherSeat(validator, context);
        enter(context.sender(), validator, call.commissionPercent(), context);
        context.emit(new Registered(context.sender(), validator));
    }

    private void requireOwnKey(PublicKey key, Bytes message, Bytes signature, CallContext context)
            throws ContractRevert {
        if (tables.keys().get(context, key).isPresent()) {
            throw new ContractRevert(new KeyTaken(key));
        }
        if (!context.verify(key, message, signature)) {
            throw new ContractRevert(new KeyNotProven(key));
        }
    }

    /** A validator that a recovery has named is no candidate yet, so the table of names lacks it. */
    private static void requireNoNameOfAnotherSeat(Validator validator, SystemContext context) throws ContractRevert {
        for (Validator seated : context.config().validators().validators()) {
            if (!seated.key().equals(validator.key()) && Names.lookAlike(seated.name(), validator.name())) {
                throw new ContractRevert(new NameTaken(AccountCodec.idOf(seated.key())));
            }
        }
    }

    /** A name is held only by stake: without that it goes to the next who registers it. */
    private void takeNameFrom(AccountId holder, CallContext context) throws ContractRevert {
        Candidate candidate = require(context, holder);
        boolean isConvicted = candidate.standing() == Standing.CONVICTED;
        if (isSeated(context, candidate) || (!isConvicted && hasMinStake(context, holder))) {
            throw new ContractRevert(new NameTaken(holder));
        }
        if (!isConvicted) {
            update(context, holder, candidate.with(Standing.RETIRED, 0));
        }
    }

    /** Enters a candidate without any check; also those of the genesis. */
    void enter(AccountId operator, Validator validator, int commissionPercent, CallContext context) {
        tables.candidates().put(context, operator, new Candidate(validator, commissionPercent, Standing.GOOD, 0));
        tables.keys().put(context, validator.key(), operator);
        tables.keys().put(context, validator.node().key(), operator);
        tables.names().put(context, nameKey(validator), operator);
    }

    private static Hash nameKey(Validator validator) {
        return Sha256.hash(Bytes.utf8(Names.skeleton(validator.name())));
    }

    /** A validator keeps its missed rounds, or it could stay elected while absent by resuming again and again. */
    void resume(CallContext context) throws ContractRevert {
        Candidate candidate = require(context, context.sender());
        if (candidate.standing() != Standing.SUSPENDED) {
            throw new ContractRevert(new WrongStanding(candidate.standing()));
        }
        int missed = isSeated(context, candidate) ? candidate.missedRounds() : 0;
        update(context, context.sender(), candidate.with(Standing.GOOD, missed));
        context.emit(new Resumed(context.sender()));
    }

    Candidate require(StateReader state, AccountId operator) throws ContractRevert {
        return tables.candidates()
                .get(state, operator)
                .orElseThrow(() -> new ContractRevert(new UnknownCandidate(operator)));
    }

    /** The candidate with a voting key, by its operator. A validator that a recovery has named may have none. */
    Optional<StateMap.Entry<AccountId, Candidate>> withKey(StateReader state, PublicKey votingKey) {
        return tables.keys()
                .get(state, votingKey)
                .map(operator -> new StateMap.Entry<>(
                        operator, tables.candidates().get(state, operator).orElseThrow()))
                .filter(found -> found.value().validator().key().equals(votingKey));
    }

    /** Changes the standing of a candidate. */
    void update(CallContext context, AccountId operator, Candidate candidate) {
        tables.candidates().put(context, operator, candidate);
        rank(context, operator);
    }

    /** Puts a candidate in its place after its stake or standing has changed. */
    void rank(CallContext context, AccountId operator) {
        Standing standing =
                tables.candidates().get(context, operator).orElseThrow().standing();
        if (standing == Standing.GOOD && hasMinStake(context, operator)) {
            tables.ranks()
                    .put(
                            context,
                            operator,
                            new Rank(-tables.pool(context, operator).tokens().units()));
        } else {
            tables.ranks().remove(context, operator);
        }
        tables.electionWanted().set(context, true);
    }

    /** The stake with which a candidate can be elected; empty if it cannot. */
    Optional<Amount> electableStake(StateReader state, AccountId operator) {
        return tables.ranks().get(state, operator).map(rank -> Amount.of(-rank.order()));
    }

    /** The operators of the candidates that can be elected, the largest stake first. */
    List<AccountId> largest(StateReader state, int max) {
        return byStake.entries(state).first(max).stream()
                .map(StateMap.Entry::key)
                .toList();
    }

    private boolean hasMinStake(StateReader state, AccountId operator) {
        Amount own = tables.shares(state, new Position(operator, operator));
        return own.compareTo(tables.terms(state).minStake()) >= 0;
    }

    private boolean isSeated(StateReader state, Candidate candidate) {
        return eras.seating(state, candidate.validator().key()).isPresent();
    }
}
