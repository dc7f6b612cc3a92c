package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.store.StoreRecords.Name;
import org.tallystick.contract.store.StoreRecords.Writer;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * Which owner of a log or store an account has accepted. Any member can take a free name and let others write to it, so the
 * owner's permission alone does not show that a writer means this log.
 *
 * <p>Accepting an account accepts its organisation, so that an owner can pass a log to a colleague or a new key. That
 * organisation is recorded when the account hands over, since it may remove the account afterwards, and another may admit it.
 *
 * @param owners the owner that each writer has accepted
 * @param initialAccess the writers that count as having accepted: those of version 1 of the contract. The row is written before
 *     the first change of access, so without it the current access is still that of version 1
 */
record OwnerAcceptances(StateMap<Writer, AccountId> owners, StateMap<Name, WriteAccess> initialAccess) {
    private static final String FORMER_OWNER = "former owner";

    void accept(CallContext context, String name, AccountId owner) {
        owners.put(context, new Writer(name, context.sender()), owner);
    }

    /** Must precede each change of access; a new name passes the access of its first owner. */
    void beforeChange(CallContext context, String name, WriteAccess current) {
        if (initialAccess.get(context, new Name(name)).isEmpty()) {
            initialAccess.put(context, new Name(name), current);
        }
    }

    /** Must accompany each change of owner. Records the admission number of the organisation that the former one has now. */
    void onHandover(CallContext context, String name, AccountId former) {
        Bytes key = formerOwnerKey(name, former);
        admissionOf(context, former).ifPresentOrElse(number -> context.put(key, number), () -> context.delete(key));
    }

    boolean hasAccepted(CallContext context, AccountId writer, String name, WriteAccess access) {
        AccountId owner = access.owner();
        if (isSameParty(context, writer, owner) || StoreRecords.isReservedFor(name, owner)) {
            return true;
        }
        Optional<AccountId> accepted = owners.get(context, new Writer(name, writer))
                .or(() -> Optional.of(initialAccess.get(context, new Name(name)).orElse(access))
                        .filter(initial -> initial.allows(writer))
                        .map(WriteAccess::owner));
        return accepted.filter(account -> account.equals(owner) || isSuccessor(context, name, account, owner))
                .isPresent();
    }

    private static boolean isSuccessor(CallContext context, String name, AccountId former, AccountId owner) {
        Optional<Bytes> recorded = context.get(formerOwnerKey(name, former));
        return recorded.isPresent() && recorded.equals(admissionOf(context, owner));
    }

    private static Bytes formerOwnerKey(String name, AccountId former) {
        return ActionTracker.keyOf(FORMER_OWNER, Bytes.utf8(former.hash().toHex() + name));
    }

    /** Returns the encoded admission number, which a later organisation of the same name does not share. */
    private static Optional<Bytes> admissionOf(CallContext context, AccountId account) {
        return MembersState.admissionOf(((SystemContext) context).readOnlyStateOf(MembersContract.ID), account)
                .map(number -> new CanonicalWriter(Long.BYTES).i64(number).toBytes());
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
