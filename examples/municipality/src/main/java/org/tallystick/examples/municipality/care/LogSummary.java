package org.tallystick.examples.municipality.care;

import java.time.YearMonth;
import org.tallystick.model.Hash;

/**
 * What a mother signs with her consent, and again with each answer. It covers all her earlier answers, so the last one suffices.
 *
 * @param insured her number at the insurer
 * @param due the month in which the child was expected, which tells two births apart
 * @param quarters the total of the visits that she has accepted
 * @param visits a salted hash of her answers
 */
public record LogSummary(Hash salt, String insurer, String insured, YearMonth due, int quarters, Hash visits) {
    /** The summary of a log. */
    public static LogSummary of(Hash salt, Hash secret, Mother mother, VisitLog log) {
        return new LogSummary(
                salt,
                mother.insurer(),
                mother.insured(),
                YearMonth.from(mother.due()),
                log.signed(),
                CareHashes.visits(secret, log));
    }

    /** Returns the on-chain commitment. */
    public Hash commitment() {
        return CareHashes.of("care log " + salt.toHex() + " " + insured + " " + due + " " + quarters + " "
                + visits.toHex() + " " + insurer);
    }
}
