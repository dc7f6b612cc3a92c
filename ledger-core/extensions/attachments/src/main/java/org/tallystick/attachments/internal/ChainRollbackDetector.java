package org.tallystick.attachments.internal;

import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.AttachmentLink;

/**
 * Detects a rollback or fork beneath a cursor. A store that is replaced at run time can be shorter or have a different history,
 * in which the same numbers refer to different orders and entries. Thread-safe.
 */
final class ChainRollbackDetector {

    private final Supplier<BlockRef> head;
    private final LongFunction<Optional<Hash>> hashAt;
    private ChainCursor cursor;
    private boolean broken;

    ChainRollbackDetector(AttachmentLink link) {
        this(link::head, link::hashAt);
    }

    /** Starts at the current head; {@code hashAt} returns empty for a height at which the node has no block. */
    ChainRollbackDetector(Supplier<BlockRef> head, LongFunction<Optional<Hash>> hashAt) {
        this.head = head;
        this.hashAt = hashAt;
        this.cursor = ChainCursor.after(head.get());
    }

    /** Whether the chain has only been extended since construction. Once false, always false. */
    synchronized boolean isIntact() {
        BlockRef present = head.get();
        broken = broken || !cursor.check(present, hashAt).isOnChain();
        cursor = ChainCursor.after(present);
        return !broken;
    }
}
