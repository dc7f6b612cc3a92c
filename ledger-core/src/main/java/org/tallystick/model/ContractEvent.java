package org.tallystick.model;

import java.util.Objects;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.common.text.TextBounds;

/**
 * An event emitted by a contract. It is part of the receipt, and so attested by the block.
 *
 * @param contract the emitting contract
 * @param name the event type, 1 to {@link #MAX_NAME} printable ASCII characters
 * @param data the payload in the contract's encoding, at most {@link #MAX_DATA} bytes
 */
public record ContractEvent(ContractId contract, String name, Bytes data) {
    /** Maximum length of an event name. */
    public static final int MAX_NAME = 64;

    /** Maximum size of an event's data, in bytes. */
    public static final int MAX_DATA = 4096;

    public ContractEvent {
        Objects.requireNonNull(contract, "contract");
        TextBounds.requireAscii(name, MAX_NAME, "an event's name", CallLimit.INVALID_EVENT_NAME);
        if (data.size() > MAX_DATA) {
            throw CallLimit.EVENT_TOO_LARGE.exceeded("an event has at most 4096 bytes of data, not " + data.size());
        }
    }
}
