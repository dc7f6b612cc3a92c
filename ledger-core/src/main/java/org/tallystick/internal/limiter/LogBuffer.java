package org.tallystick.internal.limiter;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;

/**
 * What contract code has logged in one transaction or query. The host reads it afterwards, so that no logging backend runs
 * during a call. Not thread-safe.
 */
public final class LogBuffer {
    /** Each level has its own limit, so that debug output cannot displace a warning. */
    public static final int MAX_ENTRIES_PER_LEVEL = 16;

    private final List<Entry> entries = new ArrayList<>();
    private final int[] counts = new int[Level.values().length];

    /**
     * One line.
     *
     * @param message starts with the name that the contract gave its logger; it is not escaped
     */
    public record Entry(Level level, String message) {}

    LogBuffer() {}

    /** Returns whether {@link #add} may be called for a level. */
    @SuppressWarnings("EnumOrdinal")
    public boolean hasSpace(Level level) {
        return counts[level.ordinal()] < MAX_ENTRIES_PER_LEVEL;
    }

    /** Adds a line. */
    @SuppressWarnings("EnumOrdinal")
    public void add(Level level, String message) {
        boolean isLast = ++counts[level.ordinal()] == MAX_ENTRIES_PER_LEVEL;
        entries.add(new Entry(level, isLast ? message + " (further lines of this level are dropped)" : message));
    }

    List<Entry> entries() {
        return entries;
    }
}
