package org.tallystick.application.mail;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.Clerk;
import org.tallystick.application.Kit;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.application.Notifications;
import org.tallystick.application.Notifications.Contact;

/**
 * Mails the shared mailbox of a staff role once on each day (UTC) on which work waits for it.
 *
 * @param roles all staff roles
 * @param teams the configured mailboxes, by role
 */
record TeamReminders(Kit kit, Set<String> roles, Map<String, Contact> teams) {
    private static final Notification WORK_WAITS = Notification.of(
            "",
            new Text("Work is waiting", "Work is waiting for your team. Sign in to see your work list."),
            new Text("Er ligt werk klaar", "Er ligt werk klaar voor uw team. Log in om uw werklijst te zien."));

    /** Makes the stored addresses match the settings, so that other parts can mail a {@link Notifications#team} too. */
    void applySettings(Clerk clerk) {
        Notifications notifications = kit.notifications();
        for (String role : roles) {
            Optional<Contact> contact = Optional.ofNullable(teams.get(role));
            notifications.update(clerk, notifications.team(role), mailbox -> mailbox.withContact(contact));
        }
    }

    void remind(Clerk clerk) {
        String event = "work on " + LocalDate.ofInstant(kit.now(), ZoneOffset.UTC);
        Clerk.forEach(List.copyOf(teams.keySet()), role -> {
            if (kit.workQueue().hasTasksFor(role)) {
                kit.notifications().send(clerk, kit.notifications().team(role), event, WORK_WAITS);
            }
        });
    }
}
