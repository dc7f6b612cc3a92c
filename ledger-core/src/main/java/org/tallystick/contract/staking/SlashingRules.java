package org.tallystick.contract.staking;

import java.time.Instant;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.AlreadySlashed;
import org.tallystick.contract.staking.StakingRecords.Era;
import org.tallystick.contract.staking.StakingRecords.EvidenceExpired;
import org.tallystick.contract.staking.StakingRecords.Exit;
import org.tallystick.contract.staking.StakingRecords.NotProven;
import org.tallystick.contract.staking.StakingRecords.Offence;
import org.tallystick.contract.staking.StakingRecords.Pool;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.contract.staking.StakingRecords.Slashed;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.ValidatorSet;

/** Slashes stake for equivocation. All misbehaviour by a validator in one epoch is one offence, and no stake is slashed twice. */
record SlashingRules(
        StakingTables tables,
        CandidateRegistry registry,
        EraHistory eras,
        StakingContract.EvidenceCheck evidenceCheck) {

    /** An offence that has not been punished, with the era and the validators of its epoch. */
    record PendingOffence(Offence offence, long era, ValidatorSet validators) {}

    /** Returns the offence that the evidence would prove if valid. Verifies no signature. */
    PendingOffence pendingOffence(StateReader state, Evidence evidence, Instant now) throws ContractRevert {
        AccountId operator = registry.withKey(state, evidence.validator())
                .orElseThrow(() -> new ContractRevert(new NotProven()))
                .key();
        Offence offence = new Offence(operator, evidence.epoch());
        if (tables.offences().get(state, offence).isPresent()) {
            throw new ContractRevert(new AlreadySlashed(evidence.epoch()));
        }
        StateMap.Entry<Long, Era> era = eras.slashableEra(state, evidence.epoch(), now)
                .orElseThrow(() -> new ContractRevert(new EvidenceExpired(evidence.epoch())));
        return new PendingOffence(
                offence,
                era.key(),
                EraHistory.validators(evidence.epoch(), era.value().seats()));
    }

    void report(Report call, SystemContext context) throws ContractRevert {
        Evidence evidence = decode(call.evidence());
        if (!evidence.chainId().equals(context.chainId())
                || evidence.epoch() > context.config().epoch()) {
            throw new ContractRevert(new NotProven());
        }
        eras.settle(context);
        PendingOffence charge = pendingOffence(context, evidence, context.timestamp());
        SignatureVerifier metered = (key, message, signature) -> context.verify(key, Bytes.wrap(message), signature);
        if (!evidenceCheck.proves(evidence, charge.validators(), metered)) {
            throw new ContractRevert(new NotProven());
        }
        AccountId operator = charge.offence().operator();
        Amount fine = slash(operator, charge.era(), context);
        TokenBurner.burn(StakingContract.ACCOUNT, fine, context);
        tables.offences().put(context, charge.offence(), fine);
        registry.update(context, operator, registry.require(context, operator).with(Standing.CONVICTED, 0));
        context.emit(new Slashed(operator, evidence.epoch(), fine));
    }

    private static Evidence decode(Bytes evidence) throws ContractRevert {
        try {
            return EvidenceCodec.decode(evidence);
        } catch (MalformedException e) {
            throw new ContractRevert(new NotProven());
        }
    }

    /** Slashes the bonded stake, and all stake unbonded from the candidate in the era of the offence or later. */
    private Amount slash(AccountId operator, long era, CallContext context) {
        int percent = tables.terms(context).slashPercent();
        Pool bonded = tables.pool(context, operator);
        Pool fine = bonded.slashedPart(percent);
        tables.pools().put(context, operator, bonded.minus(fine));
        StateMap<Exit, Pool>.Slice since =
                tables.exits().entries(context).under(operator).after(new Exit(operator, era - 1));
        for (StateMap.Entry<Exit, Pool> exit : since.first(StateMap.MAX_LIST)) {
            Pool ofExit = exit.value().slashedPart(percent);
            tables.exits().put(context, exit.key(), exit.value().minus(ofExit));
            fine = fine.plus(ofExit);
        }
        return fine.tokens();
    }
}
