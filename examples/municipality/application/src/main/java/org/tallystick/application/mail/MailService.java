package org.tallystick.application.mail;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Notifications;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.mail.MailOperations.ConfirmEmailCode;
import org.tallystick.application.mail.MailOperations.RemoveEmailAddress;
import org.tallystick.application.mail.MailOperations.RequestEmailCode;
import org.tallystick.application.mail.MailOperations.ShowEmailAddress;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication.Option;

/** Adds e-mail to an application. {@code Application} installs it; see {@code examples/municipality/docs/integrations.md}. */
public final class MailService {
    /** The settings {@code application.mail.*}. */
    public static final List<Option> OPTIONS = MailSettings.OPTIONS;

    private static final Duration DISPATCH_INTERVAL = Duration.ofSeconds(2);
    private static final Duration REMINDER_INTERVAL = Duration.ofMinutes(10);
    private static final int WRITES_PER_MINUTE = 10;

    private MailService() {}

    /**
     * Registers the outbox and the {@link MailOperations}, and starts delivery if the settings name a server or folder. Call it
     * after all staff operations are registered.
     *
     * @param recipients returns the recipient whose address a key may see and set, or empty to deny it; may block
     * @throws org.tallystick.node.SettingException if a setting is invalid
     */
    public static void install(Definition application, Function<AccountId, Optional<Hash>> recipients) {
        Optional<MailSettings> settings = MailSettings.read(application.setup().values(), application.staffRoles());
        // No staff role oversees this department, so that the journal shows nobody's address.
        application.department(List.of(), () -> application.keep(Notifications.KIND));
        addOperations(application, recipients, settings.isPresent());
        settings.ifPresent(mail -> addTasks(application, mail));
    }

    private static void addOperations(
            Definition application, Function<AccountId, Optional<Hash>> recipients, boolean isAvailable) {
        AddressVerifier verifier = new AddressVerifier(application.kit());
        Access readers = Access.of(caller -> recipients.apply(caller).isPresent());
        Access writers = readers.rateLimitPerKey(WRITES_PER_MINUTE);
        Function<Request, Hash> recipientOf =
                request -> recipients.apply(request.caller()).orElseThrow(() -> Operation.rejection("NotAllowed"));
        application.read(
                ShowEmailAddress.class,
                readers,
                (show, request) -> verifier.show(recipientOf.apply(request), isAvailable));
        application.write(RequestEmailCode.class, writers, (wanted, request) -> {
            Operation.require(isAvailable, "EmailUnavailable");
            verifier.request(
                    request,
                    recipientOf.apply(request),
                    new Contact(wanted.address().strip(), wanted.language()));
            return null;
        });
        application.write(ConfirmEmailCode.class, writers, (confirm, request) -> {
            verifier.confirm(request, recipientOf.apply(request), confirm.code());
            return null;
        });
        application.write(RemoveEmailAddress.class, writers, (remove, request) -> {
            verifier.remove(request, recipientOf.apply(request));
            return null;
        });
    }

    private static void addTasks(Definition application, MailSettings settings) {
        MailDispatcher dispatcher = new MailDispatcher(
                application.kit(),
                settings.transport(),
                settings.sender(),
                settings.teams().keySet());
        TeamReminders reminders = new TeamReminders(application.kit(), application.staffRoles(), settings.teams());
        AtomicBoolean hasStarted = new AtomicBoolean();
        application.every(DISPATCH_INTERVAL, clerk -> {
            if (!hasStarted.get()) {
                reminders.applySettings(clerk);
                hasStarted.set(true);
                reminders.remind(clerk);
            }
            dispatcher.run(clerk);
        });
        application.every(REMINDER_INTERVAL, reminders::remind);
        application.warnings(dispatcher::warnings);
    }
}
