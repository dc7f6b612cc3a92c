package org.tallystick.contract.store;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.store.StoreRecords.Name;
import org.tallystick.contract.store.StoreRecords.NameReserved;
import org.tallystick.contract.store.StoreRecords.NotAWriter;
import org.tallystick.contract.store.StoreRecords.NotOwnedBy;
import org.tallystick.contract.store.StoreRecords.NotTheOwner;
import org.tallystick.contract.store.StoreRecords.OwnerNotAccepted;
import org.tallystick.contract.store.StoreRecords.TooManyWriters;
import org.tallystick.contract.store.StoreRecords.TransferNotAccepted;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** Who owns the name of a log or store, and who may write to it. Every change claims a name that is still free. */
final class WriteAccessRules {
    private static final String WRITER_REMOVAL = "writer removal";
    private static final String CLOSING = "closing";
    private static final String OWNER_CHANGE = "owner change";

    private final StateMap<Name, WriteAccess> table;
    private final Optional<OwnerAcceptances> acceptances;

    /** @param acceptances empty in version 1 of the contract, where the owner's permission suffices */
    WriteAccessRules(StateMap<Name, WriteAccess> table, Optional<OwnerAcceptances> acceptances) {
        this.table = table;
        this.acceptances = acceptances;
    }

    Optional<WriteAccess> find(StateReader state, String name) {
        return table.get(state, new Name(name));
    }

    WriteAccess requireWriter(CallContext context, String name) throws ContractRevert {
        WriteAccess access = findOrClaim(context, name);
        if (!access.allows(context.sender())) {
            throw new ContractRevert(new NotAWriter(name, context.sender(), access.owner()));
        } else if (!hasAccepted(context, context.sender(), name, access)) {
            Optional<String> organisation = OwnerAcceptances.organisationOf(context, access.owner());
            throw new ContractRevert(new OwnerNotAccepted(name, access.owner(), organisation));
        }
        return access;
    }

    /** Contract code from before this rule cannot accept an owner, and must behave as it did. */
    private boolean hasAccepted(CallContext context, AccountId account, String name, WriteAccess access) {
        return acceptances.isEmpty()
                || acceptances.get().hasAccepted(context, account, name, access)
                || ((SystemContext) context).isCallerOlderThan(ProtocolRule.ACCEPTED_OWNERS);
    }

    void acceptOwner(CallContext context, String name, AccountId owner) throws ContractRevert {
        if (!find(context, name).map(WriteAccess::owner).equals(Optional.of(owner))) {
            throw new ContractRevert(new NotOwnedBy(name, owner));
        }
        acceptances.orElseThrow().accept(context, name, owner);
    }

    /** For a call that may turn out to change nothing, and then must not claim a free name. */
    void requireWriterIfExists(CallContext context, String name) throws ContractRevert {
        if (find(context, name).isPresent()) {
            requireWriter(context, name);
        }
    }

    void setWriter(CallContext context, String name, AccountId account, boolean allowed) throws ContractRevert {
        WriteAccess access = requireOwner(context, name);
        guardAgainstStaleGrant(context, WRITER_REMOVAL, account.hash().toHex() + name, allowed);
        List<AccountId> writers = Stream.concat(
                        access.writers().stream().filter(writer -> !writer.equals(account)),
                        allowed ? Stream.of(account) : Stream.empty())
                .sorted()
                .toList();
        if (writers.size() > WriteAccess.MAX_WRITERS) {
            throw new ContractRevert(new TooManyWriters(name, WriteAccess.MAX_WRITERS));
        }
        change(context, name, access, new WriteAccess(access.owner(), access.open(), writers));
    }

    void setOpen(CallContext context, String name, boolean open) throws ContractRevert {
        WriteAccess access = requireOwner(context, name);
        guardAgainstStaleGrant(context, CLOSING, name, open);
        change(context, name, access, new WriteAccess(access.owner(), open, access.writers()));
    }

    /**
     * The governors may reassign a name that was squatted or whose owner lost its keys, unless it is a reserved one. An owner
     * can pass it only to an account that has accepted it, which would otherwise take the content and the writers for its own.
     */
    void setOwner(CallContext context, String name, AccountId owner) throws ContractRevert {
        boolean isReassigned = context.sender().equals(GovernanceContract.ACCOUNT) && !StoreRecords.isReserved(name);
        WriteAccess access = isReassigned ? findOrClaim(context, name) : requireOwner(context, name);
        if (!isReassigned && acceptances.isPresent()) {
            if (!hasAccepted(context, owner, name, access)) {
                throw new ContractRevert(new TransferNotAccepted(name, owner, access.owner()));
            }
            acceptances.get().accept(context, name, owner);
        }
        ActionTracker.replace(context, OWNER_CHANGE, Bytes.utf8(name));
        acceptances.ifPresent(present -> present.onHandover(context, name, access.owner()));
        change(context, name, access, new WriteAccess(owner, access.open(), access.writers()));
    }

    private void change(CallContext context, String name, WriteAccess before, WriteAccess after) {
        acceptances.ifPresent(present -> present.beforeChange(context, name, before));
        table.put(context, new Name(name), after);
    }

    /** Records a withdrawal of access, and reverts a grant whose order or proposal was prepared before one. */
    private static void guardAgainstStaleGrant(CallContext context, String kind, String subject, boolean isGrant)
            throws ContractRevert {
        if (isGrant) {
            ActionTracker.requireNotOverruled(context, kind, Bytes.utf8(subject));
        } else {
            ActionTracker.recordWithRank(context, kind, Bytes.utf8(subject));
        }
    }

    private WriteAccess requireOwner(CallContext context, String name) throws ContractRevert {
        WriteAccess access = findOrClaim(context, name);
        if (!access.owner().equals(context.sender())) {
            throw new ContractRevert(new NotTheOwner(name, access.owner()));
        }
        return access;
    }

    private WriteAccess findOrClaim(CallContext context, String name) throws ContractRevert {
        Optional<WriteAccess> existing = find(context, name);
        if (existing.isPresent()) {
            return existing.get();
        }
        if (StoreRecords.isReserved(name) && !StoreRecords.isReservedFor(name, context.sender())) {
            throw new ContractRevert(new NameReserved(name));
        }
        WriteAccess claimed = new WriteAccess(context.sender(), false, List.of());
        change(context, name, claimed, claimed);
        return claimed;
    }
}
