package org.tallystick.spi.consensus;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.tallystick.model.Bytes;
import org.tallystick.support.Experimental;

/**
 * One item of a consensus message, such as a proposal, a vote or a certificate, as test tools see it.
 *
 * @param kind a short name, such as {@code prevote}; reports group traffic by it
 * @param view the view that the item belongs to; empty for items such as block requests
 * @param signer the index of the validator that signed it; empty for a certificate or an unsigned item
 * @param value what the item supports, usually starting with a block hash; empty for a vote for no block. Equal statements have
 *     equal values
 */
@Experimental
public record MessageItem(String kind, Optional<ViewId> view, OptionalInt signer, Bytes value) {

    /** Rejects null components. */
    public MessageItem {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(view, "view");
        Objects.requireNonNull(signer, "signer");
        Objects.requireNonNull(value, "value");
    }
}
