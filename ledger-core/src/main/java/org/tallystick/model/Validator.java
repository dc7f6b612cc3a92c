package org.tallystick.model;

import java.util.Objects;
import org.tallystick.internal.common.text.Names;

/**
 * A member of a validator set.
 *
 * @param name a display name: 1 to 64 bytes of UTF-8, Latin letters and digits with single marks (space . _ - ') between them
 * @param key the key its votes are signed with
 * @param node the node that represents it on the network
 */
public record Validator(@MaxBytes(64) String name, PublicKey key, NodeId node) {
    public Validator {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(node, "node");
        Names.require(name, "a validator's name");
    }
}
