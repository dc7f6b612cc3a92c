package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Projection;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * The attachment subsystem's interface to its node. Thread-safe. Methods never wait for another thread, but some block on the
 * disk.
 */
public interface AttachmentLink {

    Hash chainId();

    /** The node's wall clock. */
    Instant now();

    /** Whether the node is synchronized and the ledger has a quorum. */
    boolean isRunning();

    /** The last final block. */
    BlockRef head();

    /** The hash of a final block; empty if the node has no block at this height. */
    Optional<Hash> hashAt(long height);

    /** The number of transactions that have become final since the node was opened. */
    long finalTransactions();

    /** Returns the active validator set. */
    ValidatorSet validators();

    /** Whether the ledger has the contract {@code attachments}. */
    boolean hasRegistry();

    /** Whether the ledger has the contract {@code members}. */
    boolean hasMembers();

    /**
     * Runs a query against the last final state, on the caller's thread.
     *
     * @throws RevertedException if the contract reverts
     */
    <R> R query(Query<R> query);

    /** The keys of an account; empty if it has only the key from which its id follows. */
    Optional<AccountRecord> keysOf(AccountId account);

    /** Sends a call from the account of a key. Completes when the call is final here; fails if it reverts or expires. */
    CompletableFuture<Void> call(Signer sender, Call<?> call, Duration validFor);

    /** How far the node's projection has carried out erasures; empty without a projection. */
    Optional<Projection.Erased> projectedErasures();

    /** Queues a message to a peer; false when it is not connected. */
    boolean send(NodeId to, byte[] payload);

    /** Whether the ledger lists a node, or it is a validator's. Never blocks. */
    boolean isKnownNode(NodeId peer);

    /** Returns the volume marker's record in the block store. */
    VolumeMarkerRecord markerRecord();

    /** Marks the block store as used by a custodian. Returns true if it was unmarked, as when it is new or restored. May block. */
    boolean markFirstUse() throws IOException;
}
