package org.tallystick.examples.municipality.demo.story;

/**
 * The size of the story of polls. The residents who stay away lend their codes to the flood.
 *
 * @param codes of the poll with three options
 * @param ballots cast in it, fewer than its codes
 * @param budgetCodes of the poll on 5 of 30 plans
 * @param budgetBallots cast in that
 */
public record PollPlan(int codes, int ballots, int budgetCodes, int budgetBallots) {
    /** The least that {@link #ofPercent} takes, since both polls must reach the usual minimum turnout. */
    public static final int MIN_PERCENT = 4;

    /** A share of the full story, with all its events. */
    public static PollPlan ofPercent(int percent) {
        return new PollPlan(200 * percent, 50 * percent, 20 * percent, 5 * percent);
    }
}
