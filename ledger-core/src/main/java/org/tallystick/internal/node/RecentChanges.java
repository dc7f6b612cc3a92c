package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.internal.common.runtime.CacheSizes;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;

/** In-memory buffer of the contract state changes of recent final blocks. Thread-safe. */
final class RecentChanges {
    private static final long MAX_BYTES = CacheSizes.scaled(32L << 20);
    private static final int OVERHEAD = 150; // object overhead per entry; twice this per block

    private final boolean enabled;
    private final NavigableMap<Long, BlockChanges> blocks = new TreeMap<>();
    private long last;
    private long bytes;
    private long bound = MAX_BYTES;

    RecentChanges(boolean enabled) {
        this.enabled = enabled;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Reloads the buffer from the chain's change log, after a store is opened or a snapshot installed. */
    synchronized void restart(FinalChain chain) {
        blocks.clear();
        bytes = 0;
        last = chain.head().height();
        if (enabled) {
            chain.loggedChanges().forEach(this::append);
        }
    }

    synchronized void add(BlockState block) {
        last = block.height();
        if (enabled) {
            append(block.contractChanges());
        }
    }

    /** Limits the bytes retained in addition to the last block, up to the default maximum. Returns the current size. */
    synchronized long limit(long maxBytes) {
        bound = Math.min(MAX_BYTES, maxBytes);
        while (bytes > bound && blocks.size() > 1) {
            bytes -= size(blocks.pollFirstEntry().getValue());
        }
        return bytes;
    }

    private void append(BlockChanges changes) {
        while (bytes > bound) {
            bytes -= size(blocks.pollFirstEntry().getValue());
        }
        blocks.put(changes.block().height(), changes);
        bytes += size(changes);
    }

    synchronized Optional<List<BlockChanges>> from(long height, int max) {
        List<BlockChanges> found = new ArrayList<>();
        for (long next = height; found.size() < max && blocks.containsKey(next); next++) {
            found.add(blocks.get(next));
        }
        return height > last || blocks.containsKey(height) ? Optional.of(found) : Optional.empty();
    }

    private static long size(BlockChanges block) {
        long sum = 2 * OVERHEAD;
        for (StateEntry entry : block.entries()) {
            sum += OVERHEAD
                    + entry.key().size()
                    + entry.value().orElse(Bytes.EMPTY).size();
        }
        return sum;
    }
}
