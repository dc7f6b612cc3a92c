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
import org.tallystick.internal.codec.EvidenceCodec;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.ValidatorSet;

/** Burns stake for equivocation. All that a validator does wrong in one epoch is one offence, and no stake is fined twice. */
record OffenceRules(StakingTables tables, CandidateRoll roll, EraBook eras, StakingContract.Judge judge) {

    /** An offence that has not been punished, with the era and the validators of its epoch. */
    record Charge(Offence offence, long era, ValidatorSet validators) {}

    /** What evidence would convict of, if it holds. Verifies no signature. */
    Charge charge(StateReader state, Evidence evidence, Instant now) throws ContractRevert {
        AccountId operator = roll.withKey(state, evidence.validator())
                .orElseThrow(() -> new ContractRevert(new NotProven()))
                .key();
        Offence offence = new Offence(operator, evidence.epoch());
        if (tables.offences().get(state, offence).isPresent()) {
            throw new ContractRevert(new AlreadySlashed(evidence.epoch()));
        }
        StateMap.Entry<Long, Era> era = eras.liable(state, evidence.epoch(), now)
                .orElseThrow(() -> new ContractRevert(new EvidenceExpired(evidence.epoch())));
        return new Charge(
                offence,
                era.key(),
                EraBook.validators(evidence.epoch(), era.value().seats()));
    }

    void report(Report call, SystemContext context) throws ContractRevert {
        Evidence evidence = decode(call.evidence());
        if (!evidence.chainId().equals(context.chainId())
                || evidence.epoch() > context.config().epoch()) {
            throw new ContractRevert(new NotProven());
        }
        eras.settle(context);
        Charge charge = charge(context, evidence, context.timestamp());
        SignatureVerifier metered = (key, message, signature) -> context.verify(key, Bytes.wrap(message), signature);
        if (!judge.proves(evidence, charge.validators(), metered)) {
            throw new ContractRevert(new NotProven());
        }
        AccountId operator = charge.offence().operator();
        Amount fine = takeFine(operator, charge.era(), context);
        TokenBurner.burn(tables, StakingContract.ACCOUNT, fine, context);
        tables.offences().put(context, charge.offence(), fine);
        roll.update(context, operator, roll.require(context, operator).with(Standing.CONVICTED, 0));
        context.emit(new Slashed(operator, evidence.epoch(), fine));
    }

    private static Evidence decode(Bytes evidence) throws ContractRevert {
        try {
            return EvidenceCodec.decode(evidence);
        } catch (MalformedException e) {
            throw new ContractRevert(new NotProven());
        }
    }

    /** Takes a part of the bonded stake, and of all that has left the candidate in the era of the offence or later. */
    private Amount takeFine(AccountId operator, long era, CallContext context) {
        int percent = tables.terms(context).slashPercent();
        Pool bonded = tables.pool(context, operator);
        Pool fine = bonded.fine(percent);
        tables.pools().put(context, operator, bonded.minus(fine));
        StateMap<Exit, Pool>.Slice since =
                tables.exits().entries(context).under(operator).after(new Exit(operator, era - 1));
        for (StateMap.Entry<Exit, Pool> exit : since.first(StateMap.MAX_LIST)) {
            Pool ofExit = exit.value().fine(percent);
            tables.exits().put(context, exit.key(), exit.value().minus(ofExit));
            fine = fine.plus(ofExit);
        }
        return fine.tokens();
    }
}
