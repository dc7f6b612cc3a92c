package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.setup.SettingsTemplate;

class SettingsTemplateTest {
    @Test
    void theApplicationAndThePlacesOfKeysAreKeptAndNothingElse() throws IOException {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(Setting.APPLICATION, "stationer", Setting.ACCOUNT, "a\\b.p12", Setting.DATABASE_URL, "secret"),
                Map.of("SERVICE_KEY", "pkcs11:id=1", "BOOK_PAGE_COUNT", "3"));
        String text = SettingsTemplate.of(settings, "0.0.0.0:1");
        Properties written = new Properties();
        written.load(new StringReader(text));
        assertThat(written)
                .isEqualTo(Map.of(
                        "application", "stationer",
                        "account", "a\\b.p12",
                        "listen", "0.0.0.0:1",
                        "application.service-key", "pkcs11:id=1"));
        assertThat(text).contains("# The pages of a book.\n#application.book.page-count=10\n");
    }
}
