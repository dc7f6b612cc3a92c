package org.tallystick.api;

import java.util.Objects;
import java.util.Optional;

/**
 * The result of {@link LedgerOperations#prune(Retention) pruning} a store.
 *
 * @param bytesBefore the size of the store's database and vote journal before pruning
 * @param bytesAfter their size afterwards, including blocks that were committed meanwhile
 * @param firstRetained the lowest height whose transactions and receipts are still stored
 * @param obstacle why more space could not be freed; empty if pruning is complete
 */
public record PruneResult(long bytesBefore, long bytesAfter, long firstRetained, Optional<Obstacle> obstacle) {
    /** Rejects null. */
    public PruneResult {
        Objects.requireNonNull(obstacle, "obstacle");
    }

    /** A reason why pruning is incomplete. */
    public enum Obstacle {
        /** The {@link Projection} or another consumer has not processed some of the old blocks yet, so they are retained. */
        CONSUMER,
        /** A backup, or a snapshot that a peer downloads, still contains the deleted blocks. */
        SNAPSHOT,
        /** The disk is still too full, or too close to its quota, to compact all files or to run the node. */
        DISK_SPACE;

        /** Returns the cause and the remedy, for operators. */
        public String suggestion() {
            return switch (this) {
                case CONSUMER ->
                    "Blocks that the projection, a listener or a relay has not processed are retained. Let the node run"
                            + " until it has caught up, and prune again. Release one that you have removed, for example with"
                            + " tallystick store prune --release projection.";
                case SNAPSHOT ->
                    "A backup or a peer's snapshot sync still reads the deleted blocks. Their space is freed when it"
                            + " ends.";
                case DISK_SPACE ->
                    "The disk is still nearly full. Free some space or keep fewer blocks, and prune again.";
            };
        }
    }
}
