package org.tallystick.ballot.internal.trustee;

import java.time.Instant;
import java.util.Set;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Parameters;

/** The node operations that a trustee needs. Queries and calls block, and throw {@link org.tallystick.model.LedgerException}. */
public interface TrusteeLedger {
    /** The account that submits the calls. */
    AccountId account();

    /** Returns the account's organisation and governor name, where present. */
    Set<String> organisations() throws InterruptedException;

    /** Ledger time, by which polls open and close. */
    Instant now();

    /** The host's time, for delays. Ledger time may be ahead of it. */
    default Instant hostTime() {
        return now();
    }

    /** The active parameters. */
    Parameters limits();

    /** Whether the contract is active, the node is in sync, and a call can become final. */
    boolean isReady();

    <R> R query(Query<R> query) throws InterruptedException;

    /** Blocks until the call is final and successful. The call may still succeed after an exception. */
    void call(Call<?> call) throws InterruptedException;
}
