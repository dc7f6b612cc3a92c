package org.tallystick.internal.attachment;

import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.model.Hash;

/**
 * The last block on which a cursor rests. A store that is replaced while the node runs can come back shorter, or with another
 * history; the same numbers then mean other orders and entries. Thread-safe.
 */
final class ChainAnchor {

    private final Supplier<BlockRef> head;
    private final LongFunction<Optional<Hash>> hashAt;
    private BlockRef last;
    private boolean broken;

    ChainAnchor(AttachmentLink link) {
        this(link::head, link::hashAt);
    }

    /** Anchors at the present head; {@code hashAt} is empty for a height at which the node has no block. */
    ChainAnchor(Supplier<BlockRef> head, LongFunction<Optional<Hash>> hashAt) {
        this.head = head;
        this.hashAt = hashAt;
        this.last = head.get();
    }

    /** Whether the chain has only grown since this anchor was made. Once false, always false. */
    synchronized boolean holds() {
        BlockRef present = head.get();
        if (!broken && !present.equals(last)) {
            boolean hasGrown = present.height() > last.height()
                    && hashAt.apply(last.height()).equals(Optional.of(last.hash()));
            broken = !hasGrown;
            last = present;
        }
        return !broken;
    }
}
