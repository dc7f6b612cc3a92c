package org.tallystick.contract.store;

import java.time.Instant;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * A key of a key-value store, with its current value. Immutable.
 *
 * @param version at least 1. Every change in a store takes the next number, so a key never has the same version twice, even if
 *     it is deleted and created again
 * @param owner the only account that may change or delete the key
 * @param sender the account that wrote this value
 * @param time the timestamp of the block in which it did
 */
public record KeyValue(String key, Content content, long version, AccountId owner, AccountId sender, Instant time) {
    /**
     * Returns the value as text.
     *
     * @throws IllegalStateException if the value is binary
     */
    public String text() {
        return content.asText();
    }

    /** Returns the value as bytes; text as UTF-8. */
    public Bytes bytes() {
        return content.asBytes();
    }
}
