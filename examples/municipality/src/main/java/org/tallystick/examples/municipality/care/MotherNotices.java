package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Kit;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.care.VisitLog.Reminder;
import org.tallystick.model.Hash;

/** Sends a mother's e-mails and reminders. Her {@code Notifications} recipient is the id of her case. */
public final class MotherNotices {
    /** The template of a reminder, whose values are {@link ReminderValues}. */
    public static final String REMINDER_TEMPLATE = "care-reminder";

    /** The mother's page. */
    static final String ROUTE = "mother";

    private static final Notification NEW_VISIT = Notification.of(
            ROUTE,
            new Text("Please check your log", "Something waits for your answer. Open the page below on your phone."),
            new Text("Kijk in uw logboek", "Er wacht iets op uw antwoord. Open de pagina hieronder op uw telefoon."));
    private static final Notification REMINDER = Notification.of(
            ROUTE,
            new Text(
                    "Please answer within seven days",
                    "Something in your log waits for your answer. Without an answer it counts as right after seven days."
                            + " Open the page below on your phone."),
            new Text(
                    "Antwoord binnen zeven dagen",
                    "Er wacht iets in uw logboek op uw antwoord. Zonder antwoord telt het na zeven dagen als juist."
                            + " Open de pagina hieronder op uw telefoon."));
    private static final Notification NEW_LETTER = Notification.of(
            ROUTE,
            new Text(
                    "A new letter was made for you",
                    "We have made a new letter with a code. Did you not ask for it? Then open the page below on your"
                            + " phone, and block the letter."),
            new Text(
                    "Er is een nieuwe brief voor u gemaakt",
                    "Wij hebben een nieuwe brief met een code gemaakt. Hebt u daar niet om gevraagd? Open dan de pagina"
                            + " hieronder op uw telefoon, en blokkeer de brief."));

    private final Kit kit;

    /** What a reminder says: the visits that count without an answer, and from when. */
    public record ReminderValues(List<RemindedVisit> visits, Instant until) {}

    /** A visit in a reminder, in quarter hours, with the name of its carer. */
    public record RemindedVisit(Instant start, int quarters, String carer) {}

    MotherNotices(Kit kit) {
        this.kit = kit;
    }

    /** Queues the letter and the e-mail about the last reminder of a log. */
    void reminder(CareLetter to, VisitLog log, Clerk clerk) {
        int position = log.reminders().size() - 1;
        Reminder reminder = log.reminders().get(position);
        CareParties parties = new CareParties(kit);
        List<RemindedVisit> visits = log.open().stream()
                .filter(line -> line.reminder().equals(Optional.of(position)))
                .map(line -> new RemindedVisit(
                        line.start(),
                        line.quarters(),
                        parties.staff(line.carer()).name()))
                .toList();
        ReminderValues values = new ReminderValues(visits, reminder.at().plus(CareCases.RESPONSE_PERIOD));
        String event = "care reminder " + reminder.salt().toHex();
        kit.printService().send(clerk, event, List.of(to.post(REMINDER_TEMPLATE, values)));
        kit.notifications().send(clerk, to.careCase(), event, REMINDER);
    }

    /** Sends at most one e-mail a day. */
    void newVisit(Hash careCase, Clerk clerk) {
        kit.notifications().send(clerk, careCase, "care visit " + Town.day(kit.now()), NEW_VISIT);
    }

    void newLetter(CareLetter letter, Clerk clerk) {
        kit.notifications()
                .send(
                        clerk,
                        letter.careCase(),
                        "care letter " + letter.credential().toHex(),
                        NEW_LETTER);
    }
}
