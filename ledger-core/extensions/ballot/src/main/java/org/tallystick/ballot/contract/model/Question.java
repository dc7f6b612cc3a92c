package org.tallystick.ballot.contract.model;

import java.util.List;

/**
 * A question of a poll, on which a voter selects from {@code min} to {@code max} of the options.
 *
 * @param text what is asked
 * @param options what can be selected
 * @param min the minimum number of options in a non-blank vote
 * @param max the maximum number of options in a vote
 * @param blank whether a voter may vote blank. Ballots and counts then have that choice first, before the options
 */
public record Question(String text, List<String> options, int min, int max, boolean blank) {
    /** Copies the options. The contract checks the bounds when a poll is proposed. */
    public Question {
        options = List.copyOf(options);
    }

    /** Returns the number of choices: one per option, plus one if blank votes are allowed. */
    public int choices() {
        return options.size() + (blank ? 1 : 0);
    }
}
