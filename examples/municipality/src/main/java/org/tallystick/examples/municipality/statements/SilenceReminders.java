package org.tallystick.examples.municipality.statements;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Kit;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Hash;

/**
 * Mails the client's approvers when silence would accept a work statement: once when the period begins, and once shortly before it
 * ends. Statements of one agreement with the same last day share a mail.
 */
record SilenceReminders(Organisation organisation, WorkRows rows) {
    static final Duration LAST_REMINDER = Duration.ofDays(2);

    private static final Notification PERIOD_RUNS = Notification.of(
            "contracts",
            new Text(
                    "Work will be accepted unless you respond",
                    "A supplier's work statement has had no response. If you neither accept nor dispute it in time, it counts as accepted and is billed."),
            new Text(
                    "Werk wordt geaccepteerd als u niet reageert",
                    "Op een werkverklaring van een leverancier is niet gereageerd. Als u die niet op tijd accepteert of betwist, geldt die als geaccepteerd en volgt een factuur."));

    void run(Clerk clerk) {
        Kit kit = organisation.kit();
        List<Hash> teams = Stream.of(Organisation.BUDGET_HOLDER, Organisation.MANAGER)
                .map(kit.notifications()::team)
                .filter(kit.notifications()::isReachable)
                .toList();
        if (teams.isEmpty()) {
            return;
        }
        List<String> events = rows.where("client_name = ? and state = 'NOTICED'", kit.organisation()).stream()
                .flatMap(work -> rows
                        .silenceAt(work.row())
                        .map(end -> eventOf(work.entry().agreement(), end))
                        .stream())
                .distinct()
                .toList();
        Clerk.forEach(
                events, event -> teams.forEach(team -> kit.notifications().send(clerk, team, event, PERIOD_RUNS)));
    }

    private String eventOf(Hash agreement, Instant end) {
        boolean isNear = organisation.kit().now().plus(LAST_REMINDER).isAfter(end);
        return "silence " + agreement.toHex() + " " + Town.day(end) + (isNear ? " near" : "");
    }
}
