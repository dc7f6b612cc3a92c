package org.tallystick.api;

import java.util.Objects;
import java.util.Optional;
import org.tallystick.contract.Event;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/**
 * An event in a final block.
 *
 * @param event the emitted event
 * @param at its position in the chain
 * @param receipt the receipt of the emitting transaction
 */
public record FinalEvent<E extends Event>(E event, Position at, Receipt receipt) {
    /**
     * A cursor from which a subscription resumes. Persist all three components: after a restore or a recovery, the ledger can
     * have a different block at the same height, which only the hash reveals.
     *
     * @param height of the block, from 0
     * @param index of the event among all of the block, from 0; {@link #END_OF_BLOCK} after the last one
     * @param block the block's hash; empty only for a subscriber that has seen nothing yet
     */
    public record Position(long height, int index, Optional<Hash> block) {
        /** The position before the ledger's first event. */
        public static final Position START = startOf(0);

        /** The index past the last event of a block. */
        public static final int END_OF_BLOCK = Integer.MAX_VALUE;

        /** Rejects negative numbers, and a position inside or after a block without its hash. */
        public Position {
            Objects.requireNonNull(block, "block");
            if (height < 0 || index < 0) {
                throw new IllegalArgumentException(
                        "a subscription begins at height 0 or above, and index 0 or above, not " + height + " and "
                                + index);
            }
            if (index > 0 && block.isEmpty()) {
                throw new IllegalArgumentException("a position inside or after a block needs that block's hash");
            }
        }

        /** Returns the position before any block at this height. Use it for a new subscription, not to resume one. */
        public static Position startOf(long height) {
            return new Position(height, 0, Optional.empty());
        }

        /** Returns the position after all events of a block. */
        public static Position after(long height, Hash block) {
            return new Position(height, END_OF_BLOCK, Optional.of(block));
        }

        /** Returns the position after this event. */
        public Position next() {
            return index == END_OF_BLOCK ? this : new Position(height, index + 1, block);
        }

        /** Returns the height of the first block that can contain events at or after this position. */
        public long nextHeight() {
            return index == END_OF_BLOCK ? height + 1 : height;
        }

        /** Returns the cursor after this position's block, to check that the block is still in the chain. */
        public ChainCursor cursor() {
            return block.map(hash -> ChainCursor.after(height, hash)).orElseGet(() -> ChainCursor.startAt(height));
        }

        /** Returns whether this position precedes another on the same chain. */
        public boolean isBefore(Position other) {
            return height < other.height || (height == other.height && index < other.index);
        }
    }
}
