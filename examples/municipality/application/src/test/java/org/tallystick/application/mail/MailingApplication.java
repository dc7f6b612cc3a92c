package org.tallystick.application.mail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.KitFixture;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.application.Notifications;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.application.Operation;
import org.tallystick.application.PendingTask;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** An application in which each key is its own recipient, and work always waits for officers. */
final class MailingApplication extends Application {
    private static final Notification NEWS =
            Notification.of("messages", new Text("News", "There is news."), new Text("Nieuws", "Er is één bericht."));

    /** Mails the caller, after setting an address without verification if one is given. */
    record Notify(String event, Optional<String> address) implements Operation.Write<Boolean> {}

    @Override
    public String name() {
        return "mailing";
    }

    @Override
    protected Optional<Hash> mailRecipient(Kit kit, AccountId caller) {
        return Optional.of(caller.hash());
    }

    @Override
    protected void define(Definition application) {
        Notifications notifications = application.kit().notifications();
        application.pendingTasks(Access.staff("officer"), key -> PendingTask.ofCount("Chore", "", 1, Optional.empty()));
        application.write(Notify.class, Access.staff("officer").or(Access.ANYONE), (notify, request) -> {
            Hash recipient = request.caller().hash();
            notify.address()
                    .ifPresent(address -> notifications.setContact(request, recipient, new Contact(address, "nl")));
            return notifications.send(request, recipient, notify.event(), NEWS);
        });
    }

    /** Returns the text of the mails to an address, oldest first. */
    static List<String> mailsTo(String address, Path folder) {
        try (Stream<Path> files = Files.list(Files.createDirectories(folder))) {
            List<String> mails = new ArrayList<>();
            for (Path file : files.filter(any -> any.toString().endsWith(".eml"))
                    .sorted(Comparator.comparingLong(any -> any.toFile().lastModified()))
                    .toList()) {
                mails.add(Files.readString(file));
            }
            return mails.stream()
                    .filter(mail -> mail.contains("To: " + address))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the mail with a number, from 1. */
    static String awaitMail(String address, int number, Path folder) {
        KitFixture.await("mail to " + address, () -> mailsTo(address, folder).size() >= number);
        return mailsTo(address, folder).get(number - 1);
    }
}
