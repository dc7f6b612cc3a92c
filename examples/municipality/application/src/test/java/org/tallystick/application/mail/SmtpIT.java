package org.tallystick.application.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.application.mail.MailingApplication.awaitMail;
import static org.tallystick.application.mail.MailingApplication.mailsTo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitFixture;
import org.tallystick.application.mail.MailOperations.ShowEmailAddress;
import org.tallystick.application.mail.MailingApplication.Notify;
import org.tallystick.fixtures.SmtpProcess;

/** Delivery to a real SMTP server, with STARTTLS and a password. */
class SmtpIT {
    private static final String ADDRESS = "ada@example.org";

    private static void awaitWarning(KitFixture fixture, String text) {
        KitFixture.await(text, () -> fixture.ledger(0).health().toString().contains(text));
    }

    @Test
    void aMailSurvivesAnUntrustedServerAnOutageAndARestart(@TempDir Path directory) throws IOException {
        try (SmtpProcess smtp = new SmtpProcess(directory.resolve("smtp"));
                KitFixture fixture = new KitFixture(directory.resolve("nodes"), MailingApplication::new, "club")) {
            smtp.options().forEach(fixture::option);
            String wrongName = smtp.options().get("mail.server").replace("127.0.0.1", "localhost");
            fixture.option("mail.from", "Club <club@example.org>")
                    .option("mail.staff", "officer=unknown@example.org")
                    .option("mail.server", wrongName)
                    .open(mandate -> mandate);
            fixture.nonMember(0).call(new Notify("news", Optional.of(ADDRESS)));
            awaitWarning(fixture, "E-mail cannot be sent");

            smtp.close();
            smtp.options().forEach(fixture::option);
            fixture.start(0);
            awaitWarning(fixture, "E-mail cannot be sent (MailConnectException)");
            assertThat(mailsTo(ADDRESS, smtp.received())).isEmpty();
            smtp.start();
            fixture.advance(MailDispatcher.RETRY_DELAY);

            assertThat(awaitMail(ADDRESS, 1, smtp.received()))
                    .contains("Subject: Nieuws", "Auto-Submitted: auto-generated");

            fixture.nonMember(0).call(new Notify("news", Optional.of("filtered@example.org")));
            ApplicationClient full = fixture.nonMember(0);
            ApplicationClient unknown = fixture.nonMember(0);
            full.call(new Notify("news", Optional.of("full@example.org")));
            unknown.call(new Notify("news", Optional.of("unknown@example.org")));
            KitFixture.await(
                    "the bounce",
                    () -> unknown.call(new ShowEmailAddress()).verified().isEmpty());
            awaitWarning(fixture, "does not accept 3 e-mails");
            assertThat(full.call(new ShowEmailAddress()).verified()).isPresent();
            assertThat(mailsTo(ADDRESS, smtp.received())).hasSize(1);
        }
    }
}
