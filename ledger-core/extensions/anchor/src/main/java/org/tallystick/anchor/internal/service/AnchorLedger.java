package org.tallystick.anchor.internal.service;

import java.time.Instant;
import org.tallystick.api.ChainCursor;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The node operations that anchoring needs. Queries and calls block, and throw unchecked exceptions on failure. Thread-safe. */
public interface AnchorLedger {
    Hash chainId();

    /** The account that submits the calls. */
    AccountId account();

    /** The host's time, which witnesses share. An anchor's own time is ledger time, which may be ahead of it. */
    Instant now();

    /** Whether the node is in sync and calls can be finalised. */
    boolean isRunning();

    /** Whether a version of the contract is active. */
    boolean hasContract();

    /** The cursor after the last final block. */
    ChainCursor head();

    /** Whether the node's chain still includes the cursor's block. */
    boolean isOnChain(ChainCursor cursor) throws InterruptedException;

    /** Whether a final block contains a transaction unrelated to anchoring. Conservatively true for a pruned block. */
    boolean hasOtherTransactions(long height) throws InterruptedException;

    <R> R query(Query<R> query) throws InterruptedException;

    /** Blocks until the call is final and successful. The call may still succeed after an exception. */
    void call(Call<?> call) throws InterruptedException;
}
