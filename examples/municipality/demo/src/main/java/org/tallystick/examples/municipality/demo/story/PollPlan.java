package org.tallystick.examples.municipality.demo.story;

/**
 * The size of the poll scenario. The flood uses the codes of residents who abstain.
 *
 * @param codes of the poll with three options
 * @param ballots cast in it, fewer than its codes
 * @param budgetCodes of the poll on 5 of 30 plans
 * @param budgetBallots cast in that
 */
public record PollPlan(int codes, int ballots, int budgetCodes, int budgetBallots) {
    /** Minimum for {@link #ofPercent}, because both polls must reach the default minimum turnout. */
    public static final int MIN_PERCENT = 4;

    /** Returns a scaled-down scenario with all events. */
    public static PollPlan ofPercent(int percent) {
        return new PollPlan(200 * percent, 50 * percent, 20 * percent, 5 * percent);
    }
}
