package org.tallystick.model;

import java.util.Objects;
import org.tallystick.internal.text.TextBounds;

/**
 * An event that a contract emitted; part of the receipt, so it is attested by the block.
 *
 * @param contract the contract that emitted it
 * @param name what kind of event, 1 to {@link #MAX_NAME} printable characters of ASCII
 * @param data in the contract's own encoding, at most {@link #MAX_DATA} bytes
 */
public record ContractEvent(ContractId contract, String name, Bytes data) {
    /** Maximum length of an event name. */
    public static final int MAX_NAME = 64;

    /** Maximum size of an event's data, in bytes. */
    public static final int MAX_DATA = 4096;

    public ContractEvent {
        Objects.requireNonNull(contract, "contract");
        TextBounds.requireAscii(name, MAX_NAME, "an event's name");
        if (data.size() > MAX_DATA) {
            throw new IllegalArgumentException("an event has at most 4096 bytes of data, not " + data.size());
        }
    }
}
