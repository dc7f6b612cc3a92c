package org.tallystick.anchor.internal.service;

import java.time.Instant;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The node operations that anchoring needs. Queries and calls block, and throw unchecked exceptions on failure. Thread-safe. */
public interface AnchorLedger {
    Hash chainId();

    /** The account that makes the calls. */
    AccountId account();

    Instant now();

    /** Whether the node has the present state, and a call can become final. */
    boolean isRunning();

    /** Whether a version of the contract is active. */
    boolean hasContract();

    /** The height of the last final block. */
    long height();

    /** Whether a final block has a transaction that is not about anchors. A pruned block may have one, so it counts. */
    boolean hasOtherTransactions(long height) throws InterruptedException;

    <R> R query(Query<R> query) throws InterruptedException;

    /** Returns when the call is final and has succeeded. After an exception it may still succeed. */
    void call(Call<?> call) throws InterruptedException;
}
