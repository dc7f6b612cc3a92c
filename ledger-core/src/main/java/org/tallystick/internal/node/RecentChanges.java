package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.codec.StateKeys;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Bytes;

/** What the last final blocks changed in the contracts' state. Safe for use by several threads. */
final class RecentChanges {
    private static final long MAX_BYTES = 32L << 20;
    private static final int OVERHEAD = 150; // of the objects around an entry, and twice that around a block

    private final boolean wanted;
    private final NavigableMap<Long, BlockChanges> blocks = new TreeMap<>();
    private long last;
    private long bytes;

    RecentChanges(boolean wanted) {
        this.wanted = wanted;
    }

    /** Begins anew after a block, as when a store is opened or a snapshot installed. */
    synchronized void restartAfter(long height) {
        blocks.clear();
        bytes = 0;
        last = height;
    }

    synchronized void add(BlockState block) {
        last = block.height();
        if (!wanted) {
            return;
        }
        while (bytes > MAX_BYTES) {
            bytes -= size(blocks.pollFirstEntry().getValue());
        }
        List<StateEntry> entries = new ArrayList<>();
        block.changes().forEach((hashed, value) -> {
            if (!hashed.key().space().equals(StateKeys.LEDGER)) {
                entries.add(new StateEntry(hashed.key().space(), hashed.key().key(), value));
            }
        });
        BlockChanges changes = new BlockChanges(block.ref(), block.header().parent(), List.copyOf(entries));
        blocks.put(last, changes);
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
