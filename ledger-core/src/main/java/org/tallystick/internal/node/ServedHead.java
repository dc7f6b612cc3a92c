package org.tallystick.internal.node;

import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.LedgerConfig;

/** Keeps reads monotonic across a supervisor's nodes: a store that has replaced a corrupt one starts at the genesis. Thread-safe. */
final class ServedHead {
    /** A block, with the configuration after it. */
    record Position(BlockRef block, LedgerConfig config) {
        static Position of(NodeParts node) {
            BlockState head = node.chain().head();
            return new Position(head.ref(), head.epochInfo().config());
        }
    }

    private volatile Optional<Position> highest = Optional.empty();

    /** Records the head of a node, before it is replaced. */
    void retire(NodeParts node) {
        highest = Optional.of(latest(node));
    }

    /** Returns the head of a node or, while that is lower, of an earlier one. */
    Position latest(NodeParts node) {
        Position stored = Position.of(node);
        return highest.filter(served -> served.block().height() > stored.block().height())
                .orElse(stored);
    }

    /** Returns a node's head; throws {@code LedgerBusyException} if an earlier node had a higher one. */
    BlockRef require(NodeParts node) {
        BlockRef stored = node.chain().head().ref();
        long served = highest.map(position -> position.block().height()).orElse(0L);
        if (stored.height() < served) {
            throw StoredHead.behind(stored, served);
        }
        return stored;
    }
}
