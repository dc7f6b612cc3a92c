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
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.common.text.Names;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;

/** The registry of validator candidates: keys, names, status, and ranking by stake. */
record CandidateRegistry(StakingTables tables, StateMap.Index<AccountId, Rank> byStake, EraHistory eras) {

    /** Registers a candidate after verifying both proofs of possession. Its stake is bonded afterwards. */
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
        requireProofOfPossession(validator.key(), message, call.keySignature(), context);
        requireProofOfPossession(validator.node().key(), message, call.nodeSignature(), context);
        Optional<AccountId> owner = tables.names().get(context, nameKey(validator));
        if (owner.isPresent()) {
            takeNameFrom(owner.get(), context);
        }
        requireNameUnusedByValidators(validator, context);
        insert(context.sender(), validator, call.commissionPercent(), context);
        context.emit(new Registered(context.sender(), validator));
    }

    private void requireProofOfPossession(PublicKey key, Bytes message, Bytes signature, CallContext context)
            throws ContractRevert {
        if (tables.keys().get(context, key).isPresent()) {
            throw new ContractRevert(new KeyTaken(key));
        }
        if (!context.verify(key, message, signature)) {
            throw new ContractRevert(new KeyNotProven(key));
        }
    }

    /** A validator appointed by a recovery is not a candidate yet, so it is missing from the name table. */
    private static void requireNameUnusedByValidators(Validator validator, SystemContext context)
            throws ContractRevert {
        for (Validator seated : context.config().validators().validators()) {
            if (!seated.key().equals(validator.key()) && Names.lookAlike(seated.name(), validator.name())) {
                throw new ContractRevert(new NameTaken(AccountCodec.idOf(seated.key())));
            }
        }
    }

    /** Only stake reserves a name; without it, the next registration takes the name. */
    private void takeNameFrom(AccountId owner, CallContext context) throws ContractRevert {
        Candidate candidate = require(context, owner);
        boolean isConvicted = candidate.standing() == Standing.CONVICTED;
        if (isSeated(context, candidate) || (!isConvicted && hasMinStake(context, owner))) {
            throw new ContractRevert(new NameTaken(owner));
        }
        if (!isConvicted) {
            update(context, owner, candidate.with(Standing.RETIRED, 0));
        }
    }

    /** Inserts a candidate without validation; also used for genesis validators. */
    void insert(AccountId operator, Validator validator, int commissionPercent, CallContext context) {
        tables.candidates().put(context, operator, new Candidate(validator, commissionPercent, Standing.GOOD, 0));
        tables.keys().put(context, validator.key(), operator);
        tables.keys().put(context, validator.node().key(), operator);
        tables.names().put(context, nameKey(validator), operator);
    }

    private static Hash nameKey(Validator validator) {
        return Sha256.hash(Bytes.utf8(Names.skeleton(validator.name())));
    }

    /** A validator retains its missed-round count; otherwise it could stay elected while offline by resuming repeatedly. */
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

    /** Looks up a candidate and its operator by voting key. A validator appointed by a recovery may have none. */
    Optional<StateMap.Entry<AccountId, Candidate>> withKey(StateReader state, PublicKey votingKey) {
        return tables.keys()
                .get(state, votingKey)
                .map(operator -> new StateMap.Entry<>(
                        operator, tables.candidates().get(state, operator).orElseThrow()))
                .filter(found -> found.value().validator().key().equals(votingKey));
    }

    /** Changes a candidate's status. */
    void update(CallContext context, AccountId operator, Candidate candidate) {
        tables.candidates().put(context, operator, candidate);
        rank(context, operator);
    }

    /** Re-ranks a candidate after its stake or status has changed. */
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

    /** A candidate's electable stake; empty if the candidate is not eligible. */
    Optional<Amount> electableStake(StateReader state, AccountId operator) {
        return tables.ranks().get(state, operator).map(rank -> Amount.of(-rank.order()));
    }

    /** The operators of the eligible candidates, in descending order of stake. */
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
        return eras.latestEraOf(state, candidate.validator().key()).isPresent();
    }
}
