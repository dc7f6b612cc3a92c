package org.tallystick.examples.municipality.demo.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.demo.AgreementDemoData.RoleLink;
import org.tallystick.examples.municipality.demo.DemoMail.DeliveredMail;
import org.tallystick.examples.municipality.demo.cli.WelcomePage.LinkSection;

class WelcomePageTest {
    private final WelcomePage page = new WelcomePage(List.of(
            new LinkSection("Shops", "", List.of(new RoleLink("Till", "/app/#as=a&back=b", "Type <8> digits")))));

    private static DeliveredMail mail(String subject, String body) {
        return new DeliveredMail(Instant.EPOCH, "Town <town@town.example>", "anna@home.example", subject, body);
    }

    @Test
    void eachRoleIsALinkWithItsHint() {
        assertThat(page.welcome())
                .contains("href=\"/app/#as=a&amp;back=b\">Till</a>", "Type &lt;8&gt; digits", "--accent");
    }

    @Test
    void theMailboxShowsTheLatestMailFirstAndOnlyAsText() {
        String html =
                page.mailbox(List.of(mail("First", "<script>"), mail("Second", "Open http://127.0.0.1:8080/app/\n")));

        assertThat(html)
                .containsSubsequence("Second", "<a href=\"http://127.0.0.1:8080/app/\">", "First", "&lt;script&gt;");
    }
}
