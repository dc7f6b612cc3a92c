package org.tallystick.application.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.application.mail.MailingApplication.awaitMail;
import static org.tallystick.application.mail.MailingApplication.mailsTo;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitFixture;
import org.tallystick.application.mail.MailOperations.ConfirmEmailCode;
import org.tallystick.application.mail.MailOperations.RemoveEmailAddress;
import org.tallystick.application.mail.MailOperations.RequestEmailCode;
import org.tallystick.application.mail.MailOperations.ShowEmailAddress;
import org.tallystick.application.mail.MailingApplication.Notify;

@Tag("slow")
class MailServiceTest {
    private static final String ADDRESS = "ada@example.org";

    @Test
    void mailsOnlyAVerifiedAddressOncePerEventAndTellsItOfItsRemoval(@TempDir Path directory) {
        Path folder = directory.resolve("pickup");
        try (KitFixture fixture = new KitFixture(directory.resolve("nodes"), MailingApplication::new, "club")) {
            fixture.option("mail.folder", folder.toString())
                    .option("mail.from", "The Club <club@example.org>")
                    .option("mail.staff", "officer=team@example.org")
                    .open(mandate -> mandate);
            ApplicationClient ada = fixture.nonMember(0);
            Notify news = new Notify("news", Optional.empty());

            assertThatThrownBy(() -> ada.call(new RequestEmailCode("a@b.org\r\nBcc: c@d.org", "en")))
                    .hasMessage("BadEmailAddress");
            ada.call(new RequestEmailCode(ADDRESS, "en"));
            assertThat(ada.call(news)).isFalse();
            assertThatThrownBy(() -> ada.call(new ConfirmEmailCode("1"))).hasMessage("WrongEmailCode");
            ConfirmEmailCode confirmation =
                    new ConfirmEmailCode(awaitMail(ADDRESS, 1, folder).replaceAll("(?s).*address: (\\d{8}).*", "$1"));
            ada.call(confirmation);
            assertThat(ada.call(new ShowEmailAddress()).verified()).contains(ADDRESS);
            assertThat(List.of(ada.call(news), ada.call(news))).containsOnly(true);
            ada.call(new RemoveEmailAddress());
            assertThatThrownBy(() -> ada.call(confirmation)).hasMessage("WrongEmailCode");

            assertThat(awaitMail(ADDRESS, 3, folder)).contains("We no longer use");
            assertThat(mailsTo(ADDRESS, folder).get(1))
                    .contains("There is news.", fixture.address(0) + "/app/#/messages", "The Club");
            assertThat(awaitMail("team@example.org", 1, folder)).contains("Er ligt werk klaar");

            for (int more = 1; more < AddressVerifier.MAX_REQUESTS_PER_DAY; more++) {
                ada.call(new RequestEmailCode("other@example.org", "nl"));
            }
            assertThatThrownBy(() -> ada.call(new RequestEmailCode(ADDRESS, "en")))
                    .hasMessage("TooManyEmailCodes");
        }
    }
}
