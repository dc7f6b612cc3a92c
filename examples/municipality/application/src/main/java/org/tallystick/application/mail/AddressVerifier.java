package org.tallystick.application.mail;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.application.Notifications;
import org.tallystick.application.Notifications.AddressRequest;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.application.Notifications.Mailbox;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.application.mail.MailOperations.EmailAddresses;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.WallClockDelay;

/** Verifies a recipient's address with a mailed code. The previous address is told of each change. Thread-safe. */
record AddressVerifier(Kit kit) {
    static final int MAX_REQUESTS_PER_DAY = 5;

    private static final Duration CODE_LIFETIME = Duration.ofDays(1);
    private static final int CODE_DIGITS = 8;
    private static final long CODE_RANGE = 100_000_000;

    private static final Notification ADDRESS_REPLACED = Notification.of(
            "",
            new Text(
                    "We no longer use this e-mail address",
                    "Your e-mail address was changed or removed on your page. If you did not do this, contact us now."),
            new Text(
                    "Wij gebruiken dit e-mailadres niet meer",
                    "Uw e-mailadres is op uw pagina gewijzigd of verwijderd. Was u dat niet? Neem dan nu contact met ons op."));

    /** Whether a text is one plain ASCII address with a domain name. */
    static boolean isAddress(String text) {
        try {
            return text.matches("[!-~&&[^\"(),:;<>@\\[\\]\\\\]]+@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+")
                    && new InternetAddress(text, /* strict= */ true)
                            .getAddress()
                            .equals(text);
        } catch (AddressException e) {
            return false;
        }
    }

    EmailAddresses show(Hash recipient, boolean isAvailable) {
        Optional<Mailbox> mailbox = kit.notifications().find(recipient).map(Version::value);
        return new EmailAddresses(
                isAvailable,
                mailbox.flatMap(Mailbox::contact).map(Contact::address),
                mailbox.flatMap(this::openRequestOf)
                        .map(request -> request.contact().address()));
    }

    void request(Clerk clerk, Hash recipient, Contact contact) {
        Operation.require(
                isAddress(contact.address()) && Notification.LANGUAGES.contains(contact.language()), "BadEmailAddress");
        AddressRequest request = new AddressRequest(contact, Optional.of(Secrets.random()), kit.hostTime());
        kit.notifications().update(clerk, recipient, mailbox -> {
            List<AddressRequest> recent = recentRequestsOf(mailbox);
            Operation.require(
                    recent.size() < MAX_REQUESTS_PER_DAY && mailbox.unsent().size() < Notifications.MAX_UNSENT,
                    "TooManyEmailCodes");
            return mailbox.withRequests(
                            Stream.concat(recent.stream(), Stream.of(request)).toList())
                    .plus(contact, codeMail(codeOf(request)), kit.now());
        });
    }

    void confirm(Clerk clerk, Hash recipient, String typed) {
        kit.notifications().update(clerk, recipient, mailbox -> {
            AddressRequest request = openRequestOf(mailbox)
                    .filter(open -> Sha256.hash(Bytes.utf8(codeOf(open)))
                            .equals(Sha256.hash(Bytes.utf8(typed.replaceAll("[\\s-]", "")))))
                    .orElseThrow(() -> Operation.rejection("WrongEmailCode"));
            return replace(mailbox, Optional.of(request.contact()));
        });
    }

    void remove(Clerk clerk, Hash recipient) {
        kit.notifications().update(clerk, recipient, mailbox -> replace(mailbox, Optional.empty()));
    }

    /** Invalidates the codes, but keeps the requests for the daily limit. */
    private Mailbox replace(Mailbox mailbox, Optional<Contact> next) {
        Mailbox changed = mailbox.withContact(next)
                .withRequests(recentRequestsOf(mailbox).stream()
                        .map(request -> new AddressRequest(request.contact(), Optional.empty(), request.at()))
                        .toList());
        return mailbox.contact()
                .filter(previous -> !next.map(Contact::address).equals(Optional.of(previous.address())))
                .map(previous -> changed.plus(previous, ADDRESS_REPLACED, kit.now()))
                .orElse(changed);
    }

    private List<AddressRequest> recentRequestsOf(Mailbox mailbox) {
        return mailbox.requests().stream()
                .filter(request -> !new WallClockDelay(request.at(), CODE_LIFETIME).hasElapsed(kit.hostTime()))
                .toList();
    }

    private Optional<AddressRequest> openRequestOf(Mailbox mailbox) {
        return recentRequestsOf(mailbox).stream()
                .reduce((earlier, later) -> later)
                .filter(request -> request.salt().isPresent());
    }

    private String codeOf(AddressRequest request) {
        Hash secret = kit.secret("kit mail code " + request.salt().orElseThrow().toHex());
        long number = Math.floorMod(ByteBuffer.wrap(secret.toArray()).getLong(), CODE_RANGE);
        return String.format(Locale.ROOT, "%0" + CODE_DIGITS + "d", number);
    }

    private static Notification codeMail(String code) {
        return Notification.of(
                "",
                new Text(
                        "Confirm your e-mail address",
                        "Enter this code on the page where you typed your e-mail address: " + code
                                + "\n\nIf you did not ask for it, you can ignore this message."),
                new Text(
                        "Bevestig uw e-mailadres",
                        "Vul deze code in op de pagina waar u uw e-mailadres hebt ingevuld: " + code
                                + "\n\nHebt u hier niet om gevraagd? Dan hoeft u niets te doen."));
    }
}
