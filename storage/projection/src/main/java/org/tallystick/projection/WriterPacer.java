package org.tallystick.projection;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.model.Bytes;

/**
 * Lets blocks accumulate between the transactions of a busy H2 writer, unless a reader waits. H2 copies and syncs every changed
 * page for each checkpoint, so five small transactions cost much more than one large one. Thread-safe.
 */
final class WriterPacer {
    /** The longest wait, in polls. It must end well before H2 saves by itself; see {@link H2Checkpoint}. */
    static final int MAX_POLLS = 5;

    /** Fewer changes are no load, and are written after one poll. */
    static final int MIN_ENTRIES = 16;

    /** A fraction of the node's recent changes. If those overflow, the writer has to reload the whole state. */
    static final int MAX_BYTES = 1 << 20;

    private static final int BYTES_PER_ENTRY = 150; // estimated heap overhead

    private final AtomicBoolean hasReader = new AtomicBoolean();

    void onReader() {
        hasReader.set(true);
    }

    /**
     * Waits for one poll or more. Returns true if the projection is closing.
     *
     * @param poll sleeps for one poll, and returns true if the projection is closing
     * @param backlog the changes that the database lacks; empty if the node no longer has them
     */
    boolean awaitBatch(BooleanSupplier poll, Supplier<Optional<List<BlockChanges>>> backlog) {
        for (int polls = 1; !poll.getAsBoolean(); polls++) {
            if (hasReader.getAndSet(false)
                    || polls == MAX_POLLS
                    || backlog.get().filter(WriterPacer::mayGrow).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static boolean mayGrow(List<BlockChanges> backlog) {
        long entries = 0;
        long bytes = 0;
        for (BlockChanges block : backlog) {
            for (StateEntry entry : block.entries()) {
                entries++;
                bytes += BYTES_PER_ENTRY
                        + entry.key().size()
                        + entry.value().orElse(Bytes.EMPTY).size();
            }
        }
        return entries >= MIN_ENTRIES && bytes < MAX_BYTES;
    }
}
