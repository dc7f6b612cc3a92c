package org.tallystick.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Experimental;
import org.tallystick.support.TaskWarnings;

/** Metrics, peers, backup, repair and pruning for a running node. For offline stores, see {@link org.tallystick.api.bootstrap.LedgerStores}. */
public interface LedgerOperations {
    /**
     * Writes a backup as of the latest final block to a new file, and completes with that block once the file is on disk. One
     * backup runs at a time. Keys, attachments and votes are not included: see
     * {@link org.tallystick.api.bootstrap.LedgerStores#restore}. Fails if the file exists or cannot be
     * written, or if corrupt data is found, which starts a {@link #repair}.
     */
    CompletableFuture<BlockRef> backup(Path file);

    /**
     * Scans and repairs the entire store. Blocks and receipts are fetched from peers and verified against the chain's hashes,
     * and indexes are rebuilt. Concurrent calls share one result. If the state is corrupt, the store is quarantined and
     * replaced from peers, unless this node is the only validator. A node also repairs automatically any corruption that it
     * encounters.
     */
    CompletableFuture<RepairReport> repair();

    /**
     * Fills the gaps of the {@linkplain KeyHistory key history} by executing the stored blocks again, from the genesis to the last
     * gap. The node keeps running, and needs disk space for a second state. {@link Health.Cause#KEY_HISTORY_GAP} shows the progress.
     * Concurrent calls share one run. If the node stops, the next call continues it.
     *
     * @return fails with {@link org.tallystick.model.LedgerException} if the node lacks a block, or cannot reproduce it
     */
    default CompletableFuture<Void> rebuildHistory() {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("this ledger has no stored blocks"));
    }

    /** Calls {@link #prune(Retention)} with this node's own policy. */
    CompletableFuture<PruneResult> prune();

    /**
     * Deletes the blocks and historical state that a policy does not retain, and returns their space to the file system at once.
     * The policy applies to this call only. Blocks that a {@linkplain #registerConsumer consumer} needs are retained within
     * the policy's grace; those that a plain subscriber has not read are not. The deletion is permanent: write a {@link #backup} first, unless another node retains them.
     *
     * <p>The node keeps running. If its disk is full or at its quota, the store is instead closed, pruned and reopened, and
     * reads fail meanwhile. A crash at any point loses nothing that the policy retains.
     *
     * @return fails with {@link LedgerBusyException} during another call, or if the store must be closed during a backup; with
     *     {@link org.tallystick.spi.storage.StorageException} if the disk cannot be written; and on a node that has failed for good
     */
    CompletableFuture<PruneResult> prune(Retention retention);

    /**
     * Makes pruning wait for a durable consumer of blocks, up to {@link Retention#consumerGrace}. A new consumer needs all
     * retained blocks; a known one keeps its position. The position survives restarts, and applies also while the consumer is
     * not running. A {@link Projection} is registered automatically, as {@code projection}. May block for one write to disk.
     *
     * @param name 1 to 200 characters, unique on this node
     * @throws IllegalStateException if the node has 1,000 consumers
     */
    void registerConsumer(String name);

    /**
     * Sets the position of a {@linkplain #registerConsumer consumer}, and registers it if necessary. Call it after the consumer
     * has stored its own position, at least every 128 blocks. Passing blocks that this node lacks is reported as
     * {@link Health.Cause#CONSUMER_GAP}. May block for one write to disk; if that fails, the old position stays.
     *
     * @param nextHeight the first block that the consumer would read after a restart, at least 0
     */
    void advanceConsumer(String name, long nextHeight);

    /**
     * Ends a consumer's {@link Health.Cause#CONSUMER_GAP} finding, and stops retaining blocks for it until it advances again. A running
     * projection keeps its blocks. So does a consumer that waits at a {@linkplain Health.Cause#HISTORY_GAP gap} which no peer serves: it
     * may then skip that gap. Blocks until that is on disk.
     *
     * @return false if there is no such consumer
     * @throws org.tallystick.spi.storage.StorageException if the disk cannot be written
     */
    boolean releaseConsumer(String name);

    /**
     * Ends the {@linkplain org.tallystick.api.bootstrap.LedgerBuilder#standby standby}: the node listens for peers, takes part in
     * consensus and accepts transactions. Blocks until it is listening, but does not wait for peers. Does nothing if the node is
     * not in standby. After a failure the ledger is closed.
     *
     * @throws org.tallystick.spi.transport.TransportException if the listen address cannot be bound
     * @throws LedgerClosedException if the ledger was closed in standby
     */
    void activate();

    /** Returns this node's current metrics. May block while reading the store's size. */
    Metrics metrics();

    /** Returns the currently connected peers. */
    Collection<PeerInfo> peers();

    /** The address on which this node accepts peers, such as {@code 127.0.0.1:30303}; empty in standby. */
    String listenAddress();

    /**
     * Creates a runtime with threads and timers for a {@link LedgerService}, within this ledger's share of its
     * {@link org.tallystick.api.bootstrap.LedgerHost}. Idle executors use no threads. The runtime uses the system clock. An
     * exception that escapes a task is logged, and reported to {@link #taskWarnings()}. The service must close the runtime.
     *
     * @param name the thread name prefix
     * @param drain how long closing waits for accepted tasks before interrupting them
     */
    @Experimental
    NodeRuntime newRuntime(String name, Duration drain);

    /** Creates a runtime with a drain timeout of ten seconds. */
    @Experimental
    default NodeRuntime newRuntime(String name) {
        return newRuntime(name, Duration.ofSeconds(10));
    }

    /**
     * Returns the collector whose warnings appear in this node's {@linkplain Health health}. Pass it to
     * {@link BackgroundTask.Builder#reportTo}, unless a {@link LedgerService#warnings() service} reports the task itself.
     */
    @Experimental
    TaskWarnings taskWarnings();

    /** Returns the evidence of the {@linkplain Health.Cause#FORKED fork} that this node reports. It survives a restart. Does not block. */
    @Experimental
    Optional<ForkEvidence> forkEvidence();

    /**
     * Ends the report of a fork, and deletes its evidence. Conflicts in the fork's epoch are not reported again, unless
     * that epoch is the current one and they are above both the fork and this node's last block.
     * Does nothing without a report. Fails on a failed node.
     *
     * @return completes when the acknowledgement is on disk
     */
    CompletableFuture<Void> acknowledgeFork();

    /**
     * Reads this node's own results of the final blocks that it {@linkplain Health.Cause#UNREPRODUCED_BLOCK could not reproduce},
     * lowest block first. They survive restarts until they are acknowledged, but not a restore.
     */
    @Experimental
    CompletableFuture<List<DivergenceEvidence>> divergenceEvidence();

    /**
     * Ends the {@link Health.Cause#UNREPRODUCED_BLOCK} findings up to and including a height, and deletes their evidence. Does
     * nothing without any. Fails on a failed node.
     *
     * @return completes when the acknowledgement is on disk
     */
    CompletableFuture<Void> acknowledgeDivergence(long height);
}
