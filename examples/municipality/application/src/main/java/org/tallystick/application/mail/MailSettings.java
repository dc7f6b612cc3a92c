package org.tallystick.application.mail;

import jakarta.mail.PasswordAuthentication;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.tallystick.application.Notification;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/**
 * The parsed settings {@code application.mail.*}.
 *
 * @param teams the shared mailbox of each staff role that has one
 */
record MailSettings(MailTransport transport, InternetAddress sender, Map<String, Contact> teams) {
    private static final Option SERVER = option("server", "", "smtp://HOST:PORT or smtps://HOST:PORT");
    private static final Option FOLDER = option("folder", "", "A pickup folder for .eml files, in place of a server");
    private static final Option FROM = option("from", "", "The sender, as NAME <ADDRESS>");
    private static final Option USER = option("user", "", "The user name at the mail server");
    private static final Option PASSWORD = option("password-file", "", "A file with the password at the mail server");
    private static final Option AUTHORITIES =
            option("authorities", "", "A PEM file with the authorities of the server's certificate, if not the JDK's");
    private static final Option STAFF = option("staff", "", "Shared mailboxes, as ROLE=ADDRESS; ROLE=ADDRESS");
    private static final Option STAFF_LANGUAGE =
            option("staff-language", "nl", "The language of mail to the shared mailboxes: en or nl");

    static final List<Option> OPTIONS =
            List.of(SERVER, FOLDER, FROM, USER, PASSWORD, AUTHORITIES, STAFF, STAFF_LANGUAGE);

    private static Option option(String name, String defaultValue, String meaning) {
        return new Option("mail." + name, defaultValue, meaning);
    }

    /** Reads the settings; empty if neither a server nor a folder is set. Each error names its setting. */
    static Optional<MailSettings> read(Values values, Set<String> staffRoles) {
        if (isSet(values, SERVER) == isSet(values, FOLDER)) {
            if (Stream.of(SERVER, FROM, USER, STAFF).noneMatch(option -> isSet(values, option))) {
                return Optional.empty();
            }
            throw values.wrong(SERVER.key(), "set either this or application." + FOLDER.key());
        }
        String language = values.text(STAFF_LANGUAGE.key());
        if (!Notification.LANGUAGES.contains(language)) {
            throw values.wrong(STAFF_LANGUAGE.key(), "expected one of " + Notification.LANGUAGES);
        }
        return Optional.of(new MailSettings(
                isSet(values, SERVER) ? smtp(values) : new FolderMailTransport(values.path(FOLDER.key())),
                values.read(FROM.key(), MailSettings::sender),
                values.read(STAFF.key(), text -> teams(text, language, staffRoles))));
    }

    private static boolean isSet(Values values, Option option) {
        return !values.text(option.key()).isEmpty();
    }

    private static MailTransport smtp(Values values) {
        URI server = values.read(SERVER.key(), URI::create);
        if (server.getHost() == null || !Set.of("smtp", "smtps").contains(String.valueOf(server.getScheme()))) {
            throw values.wrong(SERVER.key(), "expected " + SERVER.meaning());
        }
        if (isSet(values, USER) != isSet(values, PASSWORD)) {
            throw values.wrong(USER.key(), "set both this and application." + PASSWORD.key() + ", or neither");
        }
        Supplier<Optional<PasswordAuthentication>> credentials = () -> isSet(values, USER)
                ? Optional.of(new PasswordAuthentication(values.text(USER.key()), values.secret(PASSWORD.key())))
                : Optional.empty();
        credentials.get().ifPresent(readable -> {}); // an unreadable file fails the start
        return new SmtpMailTransport(
                server, values.trust(AUTHORITIES.key()).map(SSLContext::getSocketFactory), credentials);
    }

    private static InternetAddress sender(String text) {
        try {
            InternetAddress parsed = new InternetAddress(text, /* strict= */ true);
            if (parsed.getPersonal() != null && AddressVerifier.isAddress(parsed.getAddress())) {
                return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), "UTF-8");
            }
        } catch (AddressException | UnsupportedEncodingException e) {
            throw new IllegalArgumentException("expected NAME <ADDRESS>: " + e.getMessage(), e);
        }
        throw new IllegalArgumentException("expected NAME <ADDRESS>");
    }

    private static Map<String, Contact> teams(String text, String language, Set<String> staffRoles) {
        Map<String, Contact> teams = new TreeMap<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split(";")) {
            String[] parts = entry.strip().split("\\s*=\\s*", 2);
            if (parts.length < 2 || !AddressVerifier.isAddress(parts[1]) || !staffRoles.contains(parts[0])) {
                throw new IllegalArgumentException("expected ROLE=ADDRESS; ROLE=ADDRESS with the roles "
                        + new TreeSet<>(staffRoles) + ", not \"" + entry.strip() + "\"");
            }
            teams.put(parts[0], new Contact(parts[1], language));
        }
        return teams;
    }
}
