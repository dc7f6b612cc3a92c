package org.tallystick.contract.store;

import java.time.Instant;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * An entry of an append-only log. It never changes. Immutable.
 *
 * @param log the name of the log
 * @param index its position in the log, from 0 and without gaps
 * @param sender the account that appended it
 * @param time the timestamp of its block
 * @param transaction the id of the transaction that appended it
 */
public record LogEntry(String log, long index, Content content, AccountId sender, Instant time, Hash transaction) {
    /**
     * Returns the content as text.
     *
     * @throws IllegalStateException if the content is binary
     */
    public String text() {
        return content.asText();
    }

    /** Returns the content as bytes; text as UTF-8. */
    public Bytes bytes() {
        return content.asBytes();
    }
}
