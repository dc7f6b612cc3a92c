package org.tallystick.api;

/**
 * One or more consecutive block heights.
 *
 * @param from the lowest height, at least 0
 * @param to the highest height, inclusive
 */
public record BlockRange(long from, long to) {
    /** Throws {@link IllegalArgumentException} unless {@code 0 <= from <= to}. */
    public BlockRange {
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("there are no blocks from " + from + " to " + to);
        }
    }

    /** Returns whether a height is in this range. */
    public boolean contains(long height) {
        return from <= height && height <= to;
    }

    /** Returns a text such as "block 7" or "blocks 7 to 9". */
    @Override
    public String toString() {
        return from == to ? "block " + from : "blocks " + from + " to " + to;
    }
}
