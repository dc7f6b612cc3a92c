package org.tallystick.internal.code;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/** A loaded contract without records. Reading its id, version or settings runs no contract code. */
final class LoadedRawContract<C> implements Contract<C> {
    private final Contract<C> contract;
    private final ContractId id;
    private final int version;
    private final Optional<Record> settings;

    LoadedRawContract(Contract<C> contract) {
        this.contract = contract;
        this.id = contract.id();
        this.version = contract.version();
        this.settings = contract.settings();
    }

    /** Returns the implementation class. */
    Class<?> type() {
        return contract.getClass();
    }

    @Override
    public ContractId id() {
        return id;
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public Optional<Record> settings() {
        return settings;
    }

    @Override
    public C decode(Bytes call) throws ContractRevert {
        return contract.decode(call);
    }

    @Override
    public Bytes execute(C call, CallContext context) throws ContractRevert {
        return contract.execute(call, context);
    }

    @Override
    public Bytes query(Bytes request, StateReader state) throws ContractRevert {
        return contract.query(request, state);
    }
}
