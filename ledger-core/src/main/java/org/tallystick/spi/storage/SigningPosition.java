package org.tallystick.spi.storage;

/**
 * The place of a signature in a consensus protocol. Positions are ordered by epoch, then view, then step; none is negative.
 *
 * @param epoch the epoch
 * @param view the view, or the height for an engine without views
 * @param step orders the signatures of one view; its meaning is the engine's
 */
public record SigningPosition(long epoch, long view, int step) implements Comparable<SigningPosition> {
    /** The position below all signatures. */
    public static final SigningPosition NONE = new SigningPosition(0, 0, 0);

    /** Checks the bounds. */
    public SigningPosition {
        if (epoch < 0 || view < 0 || step < 0) {
            throw new IllegalArgumentException(
                    "a signing position must not be negative: " + epoch + ", " + view + ", " + step);
        }
    }

    /** Returns whether this position is later than another. */
    public boolean isAfter(SigningPosition other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(SigningPosition other) {
        if (epoch != other.epoch) {
            return Long.compare(epoch, other.epoch);
        }
        return view != other.view ? Long.compare(view, other.view) : Integer.compare(step, other.step);
    }
}
