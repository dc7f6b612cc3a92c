package org.tallystick.internal.node.block;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Read-ahead cache of upcoming blocks, with their decoded transactions and the possibly pending result of signature
 * verification. A block therefore waits only for its own signatures, not for those of later blocks. When the cache is full, the
 * oldest entry is evicted and later decoded again. Thread-safe.
 */
final class PreparedBlockCache {
    /** A block's transactions, and a future that completes on any thread with whether all signatures are valid. */
    record Prepared(Bytes body, List<EncodedTransaction> transactions, CompletableFuture<Boolean> signaturesValid) {}

    private final long maxBytes;
    private final Map<Hash, Prepared> blocks = new LinkedHashMap<>(); // guarded by this
    private long bytes; // guarded by this

    PreparedBlockCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized Prepared put(ProposedBlock block, List<EncodedTransaction> transactions) {
        Prepared prepared = new Prepared(block.body(), transactions, new CompletableFuture<>());
        Prepared old = blocks.put(block.hash(), prepared);
        bytes += prepared.body().size() - (old == null ? 0 : old.body().size());
        Iterator<Prepared> eldest = blocks.values().iterator();
        while (bytes > maxBytes && eldest.hasNext()) {
            bytes -= eldest.next().body().size();
            eldest.remove();
        }
        return prepared;
    }

    /** Takes the entry for this block; empty for a copy with a different body, which the hash does not cover. */
    synchronized Optional<Prepared> take(ProposedBlock block) {
        Prepared prepared = blocks.get(block.hash());
        if (prepared == null || !prepared.body().equals(block.body())) {
            return Optional.empty();
        }
        blocks.remove(block.hash());
        bytes -= prepared.body().size();
        return Optional.of(prepared);
    }
}
