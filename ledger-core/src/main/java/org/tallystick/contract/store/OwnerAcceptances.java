package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.store.StoreRecords.Name;
import org.tallystick.contract.store.StoreRecords.Writer;
import org.tallystick.model.AccountId;

/**
 * Which owner of a log or store an account has accepted. Any member can take a free name and let others write to it, so the
 * owner's permission alone does not show that a writer means this log.
 *
 * <p>Accepting an account accepts its organisation, so that an owner can pass a log to a colleague or a new key.
 *
 * @param owners the owner that each writer has accepted
 * @param initialAccess the writers that count as having accepted: those of version 1 of the contract. The row is written before
 *     the first change of access, so without it the current access is still that of version 1
 */
record OwnerAcceptances(StateMap<Writer, AccountId> owners, StateMap<Name, WriteAccess> initialAccess) {
    void accept(CallContext context, String name, AccountId owner) {
        owners.put(context, new Writer(name, context.sender()), owner);
    }

    /** Must precede each change of access; a new name passes the access of its first owner. */
    void beforeChange(CallContext context, String name, WriteAccess current) {
        if (initialAccess.get(context, new Name(name)).isEmpty()) {
            initialAccess.put(context, new Name(name), current);
        }
    }

    boolean hasAccepted(StateReader state, AccountId writer, String name, WriteAccess access) {
        AccountId owner = access.owner();
        if (isSameParty(state, writer, owner) || StoreRecords.isReservedFor(name, owner)) {
            return true;
        }
        Optional<AccountId> accepted = owners.get(state, new Writer(name, writer))
                .or(() -> Optional.of(initialAccess.get(state, new Name(name)).orElse(access))
                        .filter(initial -> initial.allows(writer))
                        .map(WriteAccess::owner));
        return accepted.isPresent() && isSameParty(state, accepted.get(), owner);
    }

    private static boolean isSameParty(StateReader state, AccountId first, AccountId second) {
        if (first.equals(second)) {
            return true;
        }
        Optional<String> organisation = organisationOf(state, first);
        return organisation.isPresent() && organisation.equals(organisationOf(state, second));
    }

    /** The organisation with the empty name collects unrelated accounts of the genesis, and so does not count. */
    static Optional<String> organisationOf(StateReader state, AccountId account) {
        return state.membership(account).organisation().filter(name -> !name.isEmpty());
    }
}
