package org.tallystick.application;

import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Read-only services available to an application; none of them signs as the service. Thread-safe; methods may block. All except
 * {@link #organisation}, {@link #responsible} and {@link #service} throw {@link LedgerBusyException} until the node has
 * started.
 */
public interface Kit {
    /** The organisation that runs this node: the scope of its staff's roles, and the owner of everything its service files. */
    String organisation();

    /** The organisation whose dossiers, orders and journal this node shows. Its own, unless it audits another. */
    String responsible();

    /** The service's account. */
    AccountId service();

    /** The address of the gateway. */
    URI address();

    /** The node. */
    Ledger ledger();

    /**
     * Returns a query's result; throws {@link RevertedException} if the query reverts. The contract sees no reader, so the
     * operation's own access rule must protect the result.
     */
    <R> R query(Query<R> query);

    /** Ledger time, in whole milliseconds. It barely advances after a block that is dated in the future. */
    Instant now();

    /** The host's time, for rate limits and delays. It goes back when the clock is corrected. */
    default Instant hostTime() {
        return now();
    }

    /** Whether an account has a role now, in the scope of {@link #organisation()}. */
    boolean hasRole(AccountId account, String role);

    /** The pseudonym of the person for whom {@link #organisation()} has enrolled a key. */
    Optional<Hash> personOf(AccountId key);

    /**
     * Verifies the signatures of a signed statement for this ledger and the call's contract. Use it before storing anything; it
     * does not check the statement's number or expiry.
     */
    boolean isSigned(Signed<?> signed, Class<? extends Call<?>> call);

    /**
     * A purpose-specific secret, derived from the service's key, or from {@link KitOptions#FIRST_SERVICE_KEY} if set; see
     * {@link Secrets}.
     */
    Hash secret(String use);

    /** The dossiers of the {@link #responsible()} organisation. */
    Dossiers dossiers();

    /**
     * Returns the dossiers of an organisation that this service may read: listed ones if it is that organisation's inspector,
     * and versions shared with it. Only this node's own and audited organisations can be searched. A shared version that does
     * not match its kind is absent.
     */
    Dossiers dossiersOf(String organisation);

    /** The orders of the {@link #responsible()} organisation. */
    Orders orders();

    /** The work that waits for staff. */
    WorkQueue workQueue();

    /** The outbox for e-mail. */
    default Notifications notifications() {
        return new Notifications(this);
    }

    /** The residents who are signed in at this node. */
    ResidentSessions residents();

    /** The devices of residents. */
    default ResidentDevices devices() {
        return new ResidentDevices(this);
    }

    /** Sends letters and codes on paper. */
    PrintService printService();

    /** The tables of the projection. */
    SqlTables lists();
}
