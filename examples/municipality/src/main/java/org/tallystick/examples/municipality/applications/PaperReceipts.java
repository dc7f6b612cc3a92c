package org.tallystick.examples.municipality.applications;

import java.time.Instant;
import java.util.List;
import org.tallystick.application.Clerk;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.application.PostalLetter;
import org.tallystick.examples.municipality.BenefitApplication.ApplicationDetails;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Hash;

/**
 * Tells a resident that an officer has entered an application in her name, which lets officers read her household in the population
 * register. The letter goes to her registered address, and she also gets an e-mail if she has set an address.
 */
record PaperReceipts(Town town) {
    static final String TEMPLATE = "application-receipt";

    private static final Notification MAIL = Notification.of(
            "resident/messages",
            new Text(
                    "We have received an application in your name",
                    "An officer has entered a paper application in your name. Did you not apply? Call us at once."),
            new Text(
                    "Wij hebben een aanvraag op uw naam ontvangen",
                    "Een medewerker heeft een papieren aanvraag op uw naam ingevoerd. Hebt u niets aangevraagd? Bel ons dan"
                            + " meteen."));

    /** The values of the letter. */
    record PaperReceipt(String name, Instant appliedAt) {}

    /** Call it before the application is filed, so that no failure leaves one without a receipt. */
    void send(Hash application, ApplicationDetails submission, Clerk clerk) {
        String event = "receipt " + application.toHex();
        PostalLetter letter = PostalLetter.of(
                TEMPLATE,
                submission.address().linesFor(submission.name()),
                new PaperReceipt(submission.name(), submission.at()));
        town.kit().printService().send(clerk, event, List.of(letter));
        town.kit().notifications().send(clerk, town.kit().residents().pseudonymOf(submission.bsn()), event, MAIL);
    }
}
