package org.tallystick.proof;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Membership;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.internal.common.text.PosixTimeZone;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;

/** A contract state reader backed by the values in a verified proof. */
record ProvenState(Proof proof, ContractId contract, List<RecordContract> others) implements StateReader {
    @Override
    public Optional<Bytes> get(Bytes key) {
        return provenValue(contract.name(), key);
    }

    @Override
    public Optional<AccountRecord> account(AccountId account) {
        Optional<Bytes> value = provenValue(StateKeys.LEDGER, StateKeys.account(account));
        try {
            return value.isEmpty() ? Optional.empty() : Optional.of(AccountCodec.decode(value.get()));
        } catch (MalformedException e) {
            throw new LedgerException("the proven account cannot be read: " + e.getMessage(), e);
        }
    }

    private Optional<Bytes> provenValue(String space, Bytes key) {
        for (Claim claim : proof.claims()) {
            if (claim instanceof Claim.Held held
                    && held.space().equals(space)
                    && held.key().equals(key)) {
                return held.value();
            }
        }
        throw new LedgerException("the proof lacks state values that the query needs");
    }

    @Override
    public <R> R query(Query<R> query) throws ContractRevert {
        for (RecordContract other : others) {
            if (other.codec().types().contains(query.getClass())) {
                return other.answer(query, new ProvenState(proof, other.id(), others));
            }
        }
        throw new LedgerException(
                "the query also needs the contract with " + query.getClass().getName());
    }

    @Override
    public LocalDate dateOf(Instant instant) {
        return timeZone().dateOf(instant);
    }

    @Override
    public Instant startOf(LocalDate date) {
        return timeZone().startOf(date);
    }

    private PosixTimeZone timeZone() {
        return PosixTimeZone.parse(GovernanceState.timeZone(new ProvenState(proof, GovernanceContract.ID, others)));
    }

    @Override
    public Membership membership(AccountId account) {
        return MembersState.membership(new ProvenState(proof, MembersContract.ID, others), account);
    }

    @Override
    public Duration stoppedFor(Instant now) {
        return new AccessContract().stoppedFor(new ProvenState(proof, AccessContract.ID, others), contract, now);
    }
}
