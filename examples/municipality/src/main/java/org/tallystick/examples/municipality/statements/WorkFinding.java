package org.tallystick.examples.municipality.statements;

import org.tallystick.examples.municipality.statements.WorkViews.WorkRemark;

/** A validation finding for a row or a worker. */
public enum WorkFinding {
    /** The name is empty, too long or corrupt. */
    BAD_NAME(Weight.BLOCKS),
    /** The agreement has no rate of this name. */
    UNKNOWN_RATE(Weight.BLOCKS),
    /** The day cannot be read, or may have the month first. */
    BAD_DAY(Weight.BLOCKS),
    /** The day has not come. */
    FUTURE_DAY(Weight.BLOCKS),
    /** The quantity cannot be read, or is negative. */
    BAD_QUANTITY(Weight.BLOCKS),
    /** A worker has days and a total at one rate, so the hours may count twice. */
    TOTAL_AND_DAYS(Weight.BLOCKS),
    /** A worker has more than 24 hours on the day of the detail. */
    IMPOSSIBLE_DAY(Weight.BLOCKS),
    /** A worker has more hours than the period. */
    IMPOSSIBLE_TOTAL(Weight.BLOCKS),
    /** A worker has more lines than a statement holds. */
    TOO_MANY_LINES(Weight.BLOCKS),
    /** Together the statements exceed the cents that the agreement has left. */
    ABOVE_MAXIMUM(Weight.BLOCKS),
    /** Together they exceed what the client's budget for the year has left. */
    ABOVE_BUDGET(Weight.BLOCKS),
    /** The row is hidden or filtered out. */
    HIDDEN_ROW(Weight.LEAVES_OUT),
    /** The row is a sum of other rows. */
    SUM_ROW(Weight.LEAVES_OUT),
    /** The row names a worker, and no quantity. */
    NO_QUANTITY(Weight.LEAVES_OUT),
    /** The day lies outside the period or the agreement. */
    OUTSIDE_PERIOD(Weight.LEAVES_OUT),
    /** The worker has a statement with exactly these lines. */
    STATED_ALREADY(Weight.LEAVES_OUT),
    /** The worker has a statement with other lines. */
    STATED_OTHERWISE(Weight.LEAVES_OUT),
    /** The row repeats that of the detail. Both count. */
    REPEATED_ROW(Weight.WARNS),
    /** The name in the detail may be that of the same person. */
    SIMILAR_NAME(Weight.WARNS),
    /** A worker has more than 12 hours on the day of the detail. */
    LONG_DAY(Weight.WARNS),
    /** A worker has more than 60 hours a week. */
    LONG_WEEKS(Weight.WARNS),
    /** With the statements under other agreements, the worker has more hours than a day or the period. */
    BUSY_ELSEWHERE(Weight.WARNS),
    /** The client has disputed exactly these lines. */
    DISPUTED_BEFORE(Weight.WARNS);

    /** The severity of a finding. */
    public enum Weight {
        /** Nothing is prepared. */
        BLOCKS,
        /** The rest is prepared. */
        LEAVES_OUT,
        /** A person decides. */
        WARNS
    }

    private final Weight weight;

    WorkFinding(Weight weight) {
        this.weight = weight;
    }

    WorkRemark at(int row, String worker, Object detail) {
        return new WorkRemark(row, worker, this, weight, detail.toString());
    }

    WorkRemark about(String worker, Object detail) {
        return at(0, worker, detail);
    }
}
