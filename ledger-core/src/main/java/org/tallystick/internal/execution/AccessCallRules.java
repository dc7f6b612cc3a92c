package org.tallystick.internal.execution;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;
import org.tallystick.schema.ContractSchema;

/** A stopper's calls that pause or resume a contract have reserved capacity. */
final class AccessCallRules implements SystemCallRules {
    private static final CallNames PAUSE_CALLS = CallNames.of(AccessContract.Stop.class, AccessContract.Resume.class);
    private static final Set<String> ROLE_TABLES = Set.of("holders", "admins", "bases");

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        if (!PAUSE_CALLS.contains(body)) {
            return Optional.empty();
        }
        if (payers.hasMembers()) {
            return payers.byRole(Purpose.STOP, AccessContract.STOPPER, body, state, time);
        }
        return namedOrganisation(body)
                .filter(name -> !name.contains("/")) // a role covers any number of sub-scopes
                .filter(name -> payers.hasRole(body.sender(), AccessContract.STOPPER, name, state, time))
                .map(name -> new Payer(Purpose.STOP, name, Optional.empty()));
    }

    /** Whether a state key of the contract belongs to a role, and not to an emergency stop or a recorded action. */
    static boolean isOfRole(Bytes key) {
        List<ContractSchema.Table> tables =
                BuiltInContracts.access().codec().schema().tables();
        int number = key.get(0);
        return number >= 1
                && number <= tables.size()
                && ROLE_TABLES.contains(tables.get(number - 1).name());
    }

    /** Without members, only the call identifies the organisation that its sender represents. */
    private static Optional<String> namedOrganisation(Transaction body) {
        Object call;
        try {
            call = BuiltInContracts.access().decode(body.call());
        } catch (ContractRevert malformed) {
            return Optional.empty();
        }
        AccessContract.Veto veto =
                call instanceof AccessContract.Stop stop ? stop.veto() : ((AccessContract.Resume) call).veto();
        return Optional.of(veto.organisation());
    }
}
