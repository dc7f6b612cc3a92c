package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The officer's screens for schemes, and the pages' entry. */
class TownSchemesIT extends TownBrowser {
    @ParameterizedTest
    @ValueSource(strings = {"nl", "en"})
    void anOfficerStartsRaisesStopsAndEndsASchemeWithAColleague(String spoken) throws IOException {
        speak(spoken);
        look(open(""), "Use my credit|Mijn tegoed gebruiken", "welcome");
        look(visitor(language, width(), town.uri() + "/app/privacy.html"), "Privacy statement", "privacy");
        Page office = officer(0);
        press(office, "Schemes|Regelingen", "New scheme|Nieuwe regeling");
        type(office, "title", "Winterjas " + spoken);
        type(office, "amount", text("75.500|75,500"));
        press(office, "Ask for approval|Vraag goedkeuring");
        look(office, "can be read in two ways|op twee manieren te lezen", "error-summary");
        assertThat(office.locator(".error-summary:focus a").count()).isOne();
        operate(office.locator(".error-summary a"), "Enter");
        assertThat(office.locator("[name=amount][aria-invalid]:focus").count()).isOne();
        type(office, "amount", "75,50");
        tick(office, "CLOTHES");
        look(office, "€75.50 for clothes|€ 75,50 voor kleding", "scheme-new");
        press(office, "Ask for approval|Vraag goedkeuring");
        office.waitForSelector("[role=alert] .note.warn");

        Page colleague = officer(1);
        operate(colleague.locator("nav summary"), "Enter");
        look(colleague, "Your work|Uw werk", "work-list");
        go(colleague, "office");
        press(colleague, "To approve: Start a scheme|Goed te keuren: Regeling starten");
        look(colleague, "€75.50 for clothes|€ 75,50 voor kleding", "scheme-order");
        approveLatest();
        go(office, "office/schemes");
        look(office, "Winterjas " + spoken, "schemes");
        operate(office.locator("a[href*='scheme?'][href*=winterjas-" + spoken + "]"), "Enter");

        type(office, "budget", text("60,000|€ 60.000"));
        press(office, "Ask for approval|Vraag goedkeuring");
        office.waitForSelector("[role=alert] .note.warn");
        approveLatest();
        press(office, "Stop now|Zet nu stil");
        read(office, "The scheme has stopped|De regeling is stilgezet");
        look(office, "€60,000.00|€ 60.000,00", "scheme-stopped");
        tick(office, "sure");
        press(office, "End for good|Beëindig voorgoed");
        office.waitForSelector("[role=alert] .note.warn");
        approveLatest();
        office.reload();
        read(office, "Lapsed|Vervallen");
    }

    @Test
    void anOfficerHasTenTabs() {
        Page office = officer(0);
        List<Page> tabs = Stream.generate(office.context()::newPage).limit(9).toList();
        tabs.forEach(tab -> tab.navigate(office.url()));
        tabs.forEach(tab -> tab.waitForSelector("header nav"));
    }
}
