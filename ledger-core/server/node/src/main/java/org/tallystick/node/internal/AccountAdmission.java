package org.tallystick.node.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.client.AdmissionCalls;
import org.tallystick.internal.common.contract.LocalReaderRole;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.LedgerException;

/**
 * Admits a remote client's account to a gatekeeper's own organisation, and gives it access at that organisation's gateways, in
 * one transaction. An account that is already admitted stays in its organisation. Thread-safe.
 */
public final class AccountAdmission {
    /** What the account may do at the gateways. */
    public enum Access {
        /** Send transactions. */
        WRITE("client"),

        /** Send transactions, and read everything. */
        READ_AND_WRITE("");

        private final String gatewayScope;

        Access(String gatewayScope) {
            this.gatewayScope = gatewayScope;
        }
    }

    /** Nothing was sent. The message has the remedy. */
    public static final class RefusedException extends LedgerException {
        private static final long serialVersionUID = 1L;

        private RefusedException(String message) {
            super(message);
        }
    }

    /** A gatekeeper cannot grant a higher amount than that of its own role, which is often zero. */
    private static final AccessContract.Terms NO_AMOUNT = new AccessContract.Terms(Optional.empty(), Amount.ZERO);

    private final Ledger ledger;
    private final AccountClient gatekeeper;

    public AccountAdmission(Ledger ledger, AccountClient gatekeeper) {
        this.ledger = ledger;
        this.gatekeeper = gatekeeper;
    }

    /**
     * Admits an account. Reads the state on the calling thread.
     *
     * @return the account's organisation, once the transaction is final
     * @throws RefusedException if this ledger or this sender cannot do it
     */
    public CompletableFuture<String> admit(AccountId account, Access access) {
        requireMembers();
        boolean hasLocalReaders = ProtocolRule.LOCAL_READERS.appliesTo(ledger.parameters());
        if (access == Access.READ_AND_WRITE && !hasLocalReaders) {
            throw new RefusedException(
                    "below protocol 3, a gatekeeper cannot give read access. Admit the account without"
                            + " it, and add it to the setting gateway.readers");
        }
        String own = ownOrganisation();
        Optional<String> present = organisationOf(account);
        List<Call<?>> calls = new ArrayList<>();
        if (present.isEmpty()) {
            calls.add(new MembersContract.AdmitAccount(own, account));
        }
        if (hasLocalReaders) {
            holder(account, own, access).ifPresent(holder -> calls.add(new AccessContract.Grant(holder, NO_AMOUNT)));
        }
        return send(calls).thenApply(done -> present.orElse(own));
    }

    /**
     * Undoes {@link #admit}: removes an account of the gatekeeper's organisation, or ends another's access at its gateways.
     *
     * @return whether the account was removed, once the transaction is final
     * @throws RefusedException if this ledger or this sender cannot do it
     */
    public CompletableFuture<Boolean> revoke(AccountId account) {
        requireMembers();
        String own = ownOrganisation();
        if (organisationOf(account).equals(Optional.of(own))) {
            return send(List.of(new MembersContract.RemoveAccount(own, account)))
                    .thenApply(done -> true);
        }
        List<Call<?>> calls = new ArrayList<>();
        if (ProtocolRule.LOCAL_READERS.appliesTo(ledger.parameters())) {
            for (Access access : Access.values()) {
                holder(account, own, access).map(AccessContract.Revoke::new).ifPresent(calls::add);
            }
        }
        return send(calls).thenApply(done -> false);
    }

    private static Optional<AccessContract.Holder> holder(AccountId account, String organisation, Access access) {
        return LocalReaderRole.scope(organisation, access.gatewayScope)
                .map(scope -> new AccessContract.Holder(LocalReaderRole.NAME, account, scope));
    }

    private void requireMembers() {
        if (!ledger.genesis().lists(MembersContract.ID)) {
            throw new RefusedException("this ledger has no members, so it admits no accounts. To let one read, and send"
                    + " its own transactions, add it to the setting gateway.readers");
        }
    }

    private CompletableFuture<?> send(List<Call<?>> calls) {
        return AdmissionCalls.send(gatekeeper, calls);
    }

    private String ownOrganisation() {
        String name = organisationOf(gatekeeper.id())
                .orElseThrow(() -> new RefusedException("account " + gatekeeper.id()
                        + " belongs to no organisation, so it cannot admit another; use a member's node"));
        if (!isGatekeeperOf(name)) {
            throw new RefusedException("account " + gatekeeper.id() + " is not a gatekeeper of \"" + name
                    + "\". The governors appoint it with: tallystick propose call access Grant holder.role=gatekeeper"
                    + " holder.account=" + gatekeeper.id() + " \"holder.scope=" + name + "\" terms.upTo=0");
        }
        return name;
    }

    private Optional<String> organisationOf(AccountId account) {
        return ledger.state().queryBlocking(new MembersContract.OrganisationOf(account));
    }

    private boolean isGatekeeperOf(String organisation) {
        try {
            ledger.state()
                    .queryBlocking(new AccessContract.RequireRole(
                            gatekeeper.id(), MembersContract.GATEKEEPER, organisation, Amount.ZERO, ledger.now()));
            return true;
        } catch (RevertedException missingRole) {
            return false;
        }
    }
}
