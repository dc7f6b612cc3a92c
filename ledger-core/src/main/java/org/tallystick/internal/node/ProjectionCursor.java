package org.tallystick.internal.node;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Projection;
import org.tallystick.internal.node.chain.ConsumerCursors;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.lifecycle.LedgerServices;

/** Keeps the consumer cursor of a ledger's projection, so that pruning spares the blocks that it has not read. Thread-safe. */
final class ProjectionCursor {
    private final boolean hasProjection;
    private final LedgerServices services;
    private final BooleanSupplier isClosing;

    /** @param hasProjection whether one of the services is a projection, even if it has not started yet */
    ProjectionCursor(boolean hasProjection, LedgerServices services, BooleanSupplier isClosing) {
        this.hasProjection = hasProjection;
        this.services = services;
        this.isClosing = isClosing;
    }

    /** Registers the cursor if the ledger has a projection, and returns the step that updates it. */
    Optional<Runnable> register(FinalChain chain) {
        if (!hasProjection) {
            return Optional.empty();
        }
        chain.consumers().register(ConsumerCursors.PROJECTION, chain.pruningBoundary());
        return Optional.of(() -> poll(chain));
    }

    /** Records how far the projection is. While that is unknown, its last position applies. May block for a write. */
    private void poll(FinalChain chain) {
        Optional<Projection> projection = services.find(Projection.class);
        if (projection.isEmpty() || isClosing.getAsBoolean()) {
            return;
        }
        long head = chain.head().height(); // read first, so that a new block can only lower the result
        Projection.Lag lag = projection.get().peekLag();
        if (lag.blocks() < head) {
            chain.consumers().advanceProjection(head - lag.blocks() + 1, lag.skippedBlocks(), head);
        } else if (lag.problem().isEmpty()) { // it is starting, or being rebuilt
            chain.consumers().rewind(ConsumerCursors.PROJECTION, chain.pruningBoundary());
        }
    }

    /** Returns whether a consumer's name is that of a running projection. */
    boolean isNamed(String consumer) {
        return services.find(Projection.class).isPresent() && consumer.equals(ConsumerCursors.PROJECTION);
    }

    /** Acknowledges the blocks that the projection has missed. Its cursor stays. */
    void acknowledgeGaps(NodeParts node) {
        poll(node.chain());
        node.chain().consumers().acknowledgeProjection(node.repairer().unavailable());
    }
}
