package org.tallystick.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.PeerInfo;

/** Metrics, peers, backup and repair of a running node. For a store that no node has open see {@link LedgerStores}. */
public interface LedgerOperations {
    /**
     * Writes a backup as of the last final block into a new file. Completes with that block when the file is on disk; one
     * at a time. Votes are not included: see {@link LedgerStores#restore}. Fails when the file exists or cannot be written,
     * or when it would contain damage, which begins a {@link #repair}.
     */
    CompletableFuture<BlockRef> backup(Path file);

    /**
     * Reads the whole store and repairs it: blocks and receipts come from peers and are checked against the chain's hashes,
     * indexes are rebuilt. A node repairs damage that it encounters by itself. Calls meanwhile get the same answer. When
     * the state is damaged, the store is quarantined and replaced from peers, except a lone validator's.
     */
    CompletableFuture<RepairReport> repair();

    /** The figures of this node now. May block while the store is asked for its size. */
    Metrics metrics();

    /** The peers connected now. */
    Collection<PeerInfo> peers();

    /** The address on which this node accepts peers, such as {@code 127.0.0.1:30303}. */
    String listenAddress();

    /**
     * Threads and timers for a {@link LedgerService}, on this ledger's share of its {@link LedgerHost}. An executor without tasks
     * has no thread. The clock is the system's, and what a task throws is logged. The service closes the runtime.
     *
     * @param name the first part of its threads' names
     * @param drain how long closing the runtime lets accepted tasks run before it interrupts them
     */
    NodeRuntime newRuntime(String name, Duration drain);

    /** The same with ten seconds to drain. */
    default NodeRuntime newRuntime(String name) {
        return newRuntime(name, Duration.ofSeconds(10));
    }
}
