package org.tallystick.testkit.sim.conform;

import java.util.List;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.MessageItem;

/**
 * What an attack has found.
 *
 * @param blocks the blocks that a diagram highlights
 * @param items the signed items that a diagram highlights
 */
record AttackViolation(ConformanceFailure.Kind kind, String description, List<Hash> blocks, List<MessageItem> items) {

    AttackViolation(ConformanceFailure.Kind kind, String description) {
        this(kind, description, List.of(), List.of());
    }
}
