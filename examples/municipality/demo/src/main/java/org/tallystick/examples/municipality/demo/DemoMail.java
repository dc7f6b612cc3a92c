package org.tallystick.examples.municipality.demo;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.mail.MailOperations.ConfirmEmailCode;
import org.tallystick.application.mail.MailOperations.RequestEmailCode;

/**
 * Reads delivered e-mail from a folder with one {@code .eml} file per message. The demo's nodes share such a folder in place of
 * a mail server. Thread-safe.
 */
public record DemoMail(Path folder) {
    private static final Pattern CODE = Pattern.compile("\\b\\d{8}\\b");

    /** A delivered e-mail. */
    public record DeliveredMail(Instant sent, String from, String to, String subject, String body) {
        /** Returns the confirmation code in the body, if any. */
        public Optional<String> code() {
            return Optional.of(CODE.matcher(body)).filter(Matcher::find).map(Matcher::group);
        }
    }

    /** Returns all mails, in the order of delivery. */
    public List<DeliveredMail> all() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".eml"))
                    .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .map(DemoMail::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the mails to an address, in the order of delivery. */
    public List<DeliveredMail> to(String address) {
        return all().stream().filter(mail -> mail.to().equals(address)).toList();
    }

    /** Waits until an address has a number of mails, and returns the mail with that number; the first is 1. */
    public DeliveredMail await(String address, int number) {
        DemoWait.await("mail " + number + " to " + address, () -> to(address).size() >= number);
        return to(address).get(number - 1);
    }

    /** Sets and confirms a client's address, as a person would on the page. That takes one mail. */
    public void subscribe(ApplicationClient client, String address) {
        int before = to(address).size();
        client.call(new RequestEmailCode(address, "en"));
        client.call(new ConfirmEmailCode(await(address, before + 1).code().orElseThrow()));
    }

    @SuppressWarnings("JavaUtilDate") // the mail library's type
    private static DeliveredMail read(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            MimeMessage message = new MimeMessage(Session.getInstance(new Properties()), content);
            return new DeliveredMail(
                    message.getSentDate().toInstant(),
                    message.getFrom()[0].toString(),
                    message.getAllRecipients()[0].toString(),
                    message.getSubject(),
                    (String) message.getContent());
        } catch (IOException | MessagingException e) {
            throw new IllegalStateException("cannot read " + file, e);
        }
    }
}
