package org.tallystick.api;

import java.time.Instant;
import java.util.Optional;

/**
 * Selects the state after one final block, by height or by time; see {@link LedgerClient#valueAsOf(HistoryQuery, AsOf)}.
 *
 * @param height the height of the block, from 0
 * @param time selects the last block whose timestamp is not after it; rounded down to milliseconds
 */
public record AsOf(Optional<Long> height, Optional<Instant> time) {
    private static final Instant MIN_TIME = Instant.ofEpochMilli(Long.MIN_VALUE);
    private static final Instant MAX_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

    /** Throws {@link IllegalArgumentException} unless exactly one of the two is present, and in range. */
    public AsOf {
        if (height.isPresent() == time.isPresent()) {
            throw new IllegalArgumentException("give either a height or a time");
        } else if (height.isPresent() && height.get() < 0) {
            throw new IllegalArgumentException("a height must be at least 0, not " + height.get());
        } else if (time.isPresent()
                && (time.get().isBefore(MIN_TIME) || time.get().isAfter(MAX_TIME))) {
            throw new IllegalArgumentException("the time " + time.get() + " is beyond the range of block timestamps");
        }
        time = time.map(exact -> Instant.ofEpochMilli(exact.toEpochMilli()));
    }

    /** Selects the state after the block at a height. The genesis has height 0. */
    public static AsOf height(long height) {
        return new AsOf(Optional.of(height), Optional.empty());
    }

    /** Selects the state after the last block whose timestamp is at or before a time. */
    public static AsOf time(Instant time) {
        return new AsOf(Optional.empty(), Optional.of(time));
    }

    /** Returns a text such as "block 7" or "2026-01-31T09:00:00Z". */
    @Override
    public String toString() {
        return height.isPresent() ? "block " + height.get() : time.orElseThrow().toString();
    }
}
