package org.tallystick.consensus.bft;

import java.util.List;

/**
 * A consensus message.
 *
 * @param repeat whether this is a retransmission by a stuck sender, to which nodes that are ahead should respond
 * @param items the payload, 1 to {@link Limits#MAX_ITEMS} items
 */
record Envelope(boolean repeat, List<Item> items) {
    Envelope {
        items = List.copyOf(items);
        if (items.isEmpty() || items.size() > Limits.MAX_ITEMS) {
            throw new IllegalArgumentException("a message carries 1 to 128 items, not " + items.size());
        }
    }
}
