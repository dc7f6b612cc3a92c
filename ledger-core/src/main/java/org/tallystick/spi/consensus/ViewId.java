package org.tallystick.spi.consensus;

import org.tallystick.support.Experimental;

/**
 * Identifies a view: the period of one leader, which some protocols call a round or a term. Ordered by height, then number.
 *
 * @param height the block height if view numbers restart at each height, as in Tendermint; otherwise 0
 * @param number the view number; not negative
 */
@Experimental
public record ViewId(long height, long number) implements Comparable<ViewId> {

    /** Checks the bounds. */
    public ViewId {
        if (height < 0 || number < 0) {
            throw new IllegalArgumentException("height and view must not be negative: " + height + ", " + number);
        }
    }

    /** Returns the view of a protocol whose view numbers do not restart. */
    public static ViewId of(long number) {
        return new ViewId(0, number);
    }

    /** Returns the next view at the same height. */
    public ViewId next() {
        return new ViewId(height, number + 1);
    }

    /** Returns whether this view is later than another. */
    public boolean isAfter(ViewId other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(ViewId other) {
        return height != other.height ? Long.compare(height, other.height) : Long.compare(number, other.number);
    }

    /** Returns the number, after the height and a slash if there is one. */
    @Override
    public String toString() {
        return height == 0 ? Long.toString(number) : height + "/" + number;
    }
}
