package org.tallystick.examples.municipality.polls;

import org.tallystick.application.Dossiers.Kind;

/**
 * The progress of a poll's letters. Contains no personal data.
 *
 * @param voters how many voters of the roll have been processed
 * @param letters how many of them were sent a letter; the others have died or left the town since the roll was checked
 * @param cancellations how many approved cancellations have been processed
 */
public record PollMailing(String poll, int voters, int letters, int cancellations) {
    static final Kind<PollMailing> KIND = Kind.of(PollMailing.class).listed();

    static PollMailing none(String poll) {
        return new PollMailing(poll, 0, 0, 0);
    }
}
