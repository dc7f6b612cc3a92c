package org.tallystick.spi.attachments;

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
import org.tallystick.support.Experimental;

/**
 * The attachment subsystem's interface to its node. Thread-safe. Methods never wait for another thread, but some block on the
 * disk.
 */
@Experimental
public interface AttachmentLink {

    Hash chainId();

    /** Ledger time: the earliest timestamp of the next block. It never goes back, even if the host's clock does. */
    Instant now();

    /** The host's wall clock. */
    Instant hostTime();

    /** Whether the node is synchronized and the ledger has a quorum. */
    boolean isRunning();

    /** Returns the latest finalised block. */
    BlockRef head();

    /** The hash of a final block; empty if the node has no block at this height. */
    Optional<Hash> hashAt(long height);

    /** Returns the number of transactions finalised since the node was opened. */
    long finalTransactions();

    /** Returns the active validator set. */
    ValidatorSet validators();

    /** Whether the ledger has the {@code attachments} contract. */
    boolean hasRegistry();

    /** Whether the ledger has the {@code members} contract. */
    boolean hasMembers();

    /**
     * Runs a query against the last final state, on the caller's thread.
     *
     * @throws RevertedException if the contract reverts
     */
    <R> R query(Query<R> query);

    /** Returns an account's keys; empty if it has only the key its id is derived from. */
    Optional<AccountRecord> keysOf(AccountId account);

    /** Submits a call from the key's account. Completes when the call is final on this node; fails if it reverts or expires. */
    CompletableFuture<Void> call(Signer sender, Call<?> call, Duration validFor);

    /** Returns the projection's erasure progress; empty if the node has no projection. */
    Optional<Projection.Erased> projectedErasures();

    /** Queues a message to a peer; false when it is not connected. */
    boolean send(NodeId to, byte[] payload);

    /** Returns the bytes of bulk data received from a peer, including those of incomplete messages. Never blocks. */
    default long bulkBytesReceived(NodeId peer) {
        return 0;
    }

    /** Whether a node is listed on the ledger or belongs to a validator. Never blocks. */
    boolean isKnownNode(NodeId peer);

    /** Returns the volume marker's record in the block store. */
    VolumeMarkerRecord markerRecord();

    /** Marks the block store as used by a custodian. Returns true if it was unmarked, as when it is new or restored. May block. */
    boolean markFirstUse() throws IOException;
}
