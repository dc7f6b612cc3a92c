package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A decision maker asks whether a ledger helps. */
class TownAdviceIT extends TownBrowser {
    @ParameterizedTest
    @ValueSource(strings = {"en", "nl"})
    void theAdviceFollowsTheAnswers(String spoken) throws IOException {
        speak(spoken);
        Page page = open("advice?parties=yes&owner=no&truth=no&order=yes");
        read(page, "one more question|nog één vraag");
        operate(page.locator("[name=rules][value=yes]"), "Space");
        look(page, "A database is enough|Een database is genoeg", "advice-database");
        assertThat(page.url()).contains("rules=yes");
        assertThat(page.locator("[name=strangersWrite]").first().isVisible()).isFalse();

        press(page, "Three examples|Drie voorbeelden");
        look(page, "no party is the strongest|geen partij de sterkste", "advice-examples");
        press(page, ".* Mijn Zorg Log");
        read(page, "A closed network|Een gesloten netwerk");
        page.check("[name=strangersVerify][value=yes]");
        read(page, "even the hours of care|zelfs de uren zorg");
        look(page, "A hybrid network|Een hybride netwerk", "advice-ledger");
    }
}
