package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.FamilyNotices;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.letters.LetterOperations;

/** A code from the desk in two shares, the demo's letterbox, and a print station that rejects a forged file. */
class TownLettersIT extends TownBrowser {
    @Test
    void twoOfficersEachPrintAShareAndTheParentScansBoth() throws IOException {
        speak("nl");
        Resident family = Residents.household(town, SchemeDesk.create(town, SchemeDesk.budget("Balie")));
        Page desk = officer(0);
        go(desk, "office/family?id=" + family.id().toHex());
        press(desk, "Brief of telefoon kwijt");
        desk.locator("details[open] [name=sure]").check();
        press(desk, "Blokkeer en druk een code af aan de balie");
        look(desk, "deel 1 van 2", "share");
        String first = desk.innerText(".code").replace(" ", "");

        Page colleague = officer(2);
        go(colleague, "office/order?id=" + approveLatest().order().toHex());
        look(colleague, "Deel 2 van de code", "share-order");
        press(colleague, "Toon deel 2, één keer");
        read(colleague, "deel 2 van 2");
        String second = colleague.innerText(".code").replace(" ", "");

        Page phone = open("holder?code=" + second);
        look(phone, "Nu het andere deel", "share-other");
        go(phone, "holder?code=" + first);
        press(phone, "Begin");
        read(phone, "Bewaar uw herstelcode");
        assertThat(town.officer(0).call(new LetterOperations.LettersOf(family.id())))
                .allMatch(letter -> letter.used().isPresent());

        town.printService().openLetterbox();
        town.start(DemoTown.TOWN);
        town.awaitServing(DemoTown.TOWN);
        town.printService().await(DemoTown.TOWN, FamilyNotices.TEMPLATE, letter -> true);
        Page letterbox = open("letterbox?to=Jansen");
        look(letterbox, "Hebt u om deze wijziging gevraagd?", "letterbox");
        press(letterbox, "Open");
        look(letterbox, "Dorpsstraat 1", "letterbox-letter");
    }

    @Test
    void thePrintStationRejectsAFileThatWasChanged() throws IOException {
        speak("en");
        Residents.household(town, SchemeDesk.create(town, SchemeDesk.budget("Forged")));
        String[] parts = Files.readString(
                        town.printService().filesOf(DemoTown.TOWN).get(0))
                .split("\\.");
        Path forged = town.directory().resolve("forged.letters");
        Files.writeString(forged, parts[0] + ".AAAA" + parts[1].substring(4) + "." + parts[2]);

        look(printStation(forged), "was not signed by this sender", "station-forged");
    }
}
