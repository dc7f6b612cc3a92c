package org.tallystick.testkit;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Outcome;

/** A contract, and what it returned or threw last. */
final class ObservedContract<C> implements Contract<C> {
    private final Contract<C> contract;
    private Bytes returned = Bytes.EMPTY;
    private Throwable thrown;

    ObservedContract(Contract<C> contract) {
        this.contract = contract;
    }

    @Override
    public ContractId id() {
        return contract.id();
    }

    @Override
    public int version() {
        return contract.version();
    }

    @Override
    public Optional<RecordContract> asRecords() {
        return contract.asRecords();
    }

    @Override
    public C decode(Bytes call) throws ContractRevert {
        return contract.decode(call);
    }

    @Override
    public Bytes execute(C call, CallContext context) throws ContractRevert {
        try {
            returned = contract.execute(call, context);
            return returned;
        } catch (Throwable e) {
            thrown = e;
            throw e;
        }
    }

    @Override
    public Bytes query(Bytes request, StateReader state) throws ContractRevert {
        return contract.query(request, state);
    }

    /** Why the last call failed: what the contract threw, unless that was in order and too long. Null if it did not. */
    Throwable reason() {
        try {
            if (thrown instanceof ContractRevert revert) {
                new Outcome.Reverted(id(), revert.code(), revert.values());
            } else if (thrown == null) {
                new Outcome.Succeeded(returned);
            }
            return thrown;
        } catch (RuntimeException e) {
            return e;
        }
    }
}
