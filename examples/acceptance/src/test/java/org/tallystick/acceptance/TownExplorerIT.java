package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.SchemeDesk;

/** The block explorer for staff, whose roles are limited to some contracts. */
class TownExplorerIT extends TownBrowser {
    @Test
    void aPollOfficerSeesThatBenefitsAreHiddenAndABenefitsOfficerVerifiesThem() throws IOException {
        SchemeDesk.create(town, SchemeDesk.budget("Verkenner"));
        speak("en");
        Page benefits = officer(0);
        benefits.navigate(town.uri() + "/#/contracts/entitlement/SchemeSet");
        operate(first(benefits.locator("main table a[href*='#/transactions/']")), "Enter");
        benefits.waitForSelector("main[data-address*='transactions/']");
        String transaction = benefits.url();
        String block = benefits.locator("main dd a[href*='#/blocks/']").first().getAttribute("href");
        press(benefits, "Check this yourself|Controleer dit zelf");
        benefits.waitForSelector("main .note.good");

        speak("nl");
        Page polls = staff(town.organisation(DemoTown.TOWN), Town.POLL_OFFICER, 0, "polls");
        polls.navigate(town.uri() + "/#/overview");
        look(polls, "What you may read|Wat u mag lezen", "explorer-limited");
        go(polls, "contracts");
        look(polls, "hidden for your role|verborgen voor uw rol", "explorer-contracts");
        go(polls, block.substring("#/".length()));
        look(polls, "Transactions that are hidden|Transacties die voor uw rol verborgen zijn", "explorer-block");
        go(polls, "contracts/entitlement/SchemeSet");
        read(polls, "This is hidden|Dit is verborgen");
        go(polls, transaction.substring(transaction.indexOf("#/") + "#/".length()));
        look(polls, "This is hidden|Dit is verborgen", "explorer-hidden");
        assertThat(polls.innerText("main")).doesNotContainIgnoringCase("verkenner");
    }
}
