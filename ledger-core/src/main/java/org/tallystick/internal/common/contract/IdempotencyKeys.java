package org.tallystick.internal.common.contract;

import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;

/** The idempotency keys of one call's sender, for calls of one contract. Metered. Used for one call, on its thread. */
public interface IdempotencyKeys {
    /**
     * The write that has used a key.
     *
     * @param repeat the outcome of a repeat of that write
     * @param isSameCall false if it had another contract or other call data
     */
    record FirstUse(Outcome.Repeated repeat, boolean isSameCall) {}

    /** Returns the write that has used a key, including one that was just {@linkplain #add added}; empty if the key is free. */
    Optional<FirstUse> find(String key, Bytes call);

    /** Records that a successful write has used a free key. */
    void add(String key, Bytes call, Bytes result);

    /** Schedules the added keys for removal, if they expire. Call it once, after the last {@link #add}. */
    void scheduleRemoval();
}
