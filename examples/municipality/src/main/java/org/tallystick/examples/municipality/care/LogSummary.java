package org.tallystick.examples.municipality.care;

import java.time.YearMonth;
import org.tallystick.model.Hash;

/**
 * The summary a mother signs when she consents and with each response. It is cumulative, so only the latest is needed.
 *
 * @param insured her insurance number
 * @param due the month the child was due, which distinguishes births
 * @param quarters the total duration of the visits she has accepted
 * @param visits a salted hash of her responses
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
