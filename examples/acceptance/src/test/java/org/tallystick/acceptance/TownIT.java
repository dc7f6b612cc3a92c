package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.iban4j.CountryCode;
import org.iban4j.Iban;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.examples.municipality.demo.MadeUpBank;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Townsfolk;
import tools.jackson.databind.json.JsonMapper;

/** A day of each role in a new town: in Dutch on phones with a pointer, and in English at desks with the keyboard alone. */
class TownIT extends InBrowser {
    @TempDir
    private Path directory;

    private String language;
    private int width;
    private int pictures;
    private Map<String, String> addresses;
    private Page office;
    private Page phone;
    private Page shop;
    private Page pool;

    @ParameterizedTest
    @CsvSource({"nl, 360", "en, 1280"})
    @Timeout(900)
    void aDayInTown(String spoken, int pixels) throws Exception {
        language = spoken;
        width = pixels;
        try (MadeUpTown town = new MadeUpTown(directory, false)) {
            town.open();
            addresses = new Townsfolk(town).welcome();
            office = open("Officer");
            phone = open("Parent");
            shop = open("Shop");
            pool = open("Pool");
            officerStartsAScheme();
            officerHasTenTabs();
            shopRegisters();
            parentPays();
            parentAsksCostsBack();
            paperWorks();
            tillWorksOffline();
            officerPaysOut();
            parentMoves();
            officerErases();
            auditorChecks();
        } catch (PlaywrightException e) {
            throw new AssertionError(
                    errors + "\n"
                            + browser.contexts().stream()
                                    .map(context -> context.pages()
                                                    .get(0)
                                                    .innerText("main")
                                                    .replace('\n', ' ') + "\n")
                                    .toList(),
                    e);
        } finally {
            browser.contexts().forEach(BrowserContext::close);
        }
        assertThat(errors).isEmpty();
    }

    private Page open(String role) {
        return visitor(language, width, addresses.get(role));
    }

    private void officerHasTenTabs() {
        List<Page> tabs = Stream.generate(office.context()::newPage).limit(9).toList();
        tabs.forEach(tab -> tab.navigate(office.url()));
        tabs.forEach(tab -> tab.waitForSelector("header nav"));
        tabs.forEach(Page::close);
    }

    /** Of "English|Dutch". */
    private String text(String both) {
        return both.replaceFirst(language.equals("en") ? "\\|.*" : ".*\\|", "");
    }

    private void read(Page page, String both) {
        see(page, text(both));
    }

    private void look(Page page, String both) throws IOException {
        read(page, both);
        inspect(page, String.format(Locale.ROOT, "town-%s-%02d", language, ++pictures));
    }

    private static Locator first(Locator all) {
        return all.filter(new Locator.FilterOptions().setVisible(true)).first();
    }

    /** Clicks, or goes there with Tab and presses a key. */
    private void operate(Locator target, String key) {
        if (language.equals("nl")) {
            target.click();
            return;
        }
        ElementHandle element = target.elementHandle();
        for (int presses = 0; presses < 80; presses++) {
            Object way = element.evaluate(
                    "e => e === document.activeElement ? '' : e.compareDocumentPosition(document.activeElement) & 4 ? 'Shift+Tab' : 'Tab'");
            target.page().keyboard().press(way.equals("") ? key : way.toString());
            if (way.equals("")) {
                return;
            }
        }
        throw new AssertionError("the keyboard does not reach " + target);
    }

    private void press(Page page, String... labels) {
        for (String label : labels) {
            Locator target = first(page.locator("a, button:not([aria-disabled]), summary")
                    .filter(new Locator.FilterOptions().setHasText(Pattern.compile("^" + text(label) + "$"))));
            ElementHandle title = target.getAttribute("href") == null ? null : page.querySelector("h1");
            operate(target, "Enter");
            if (title != null) {
                page.waitForFunction("old => !old.isConnected", title);
            }
        }
    }

    private void type(Page page, String name, String value) {
        operate(first(page.locator("[name=" + name + "]")), "End");
        page.keyboard().press("Control+a");
        page.keyboard().insertText(value);
    }

    private void tick(Page page, String name) {
        operate(first(page.locator("[name=" + name + "]")), "Space");
    }

    private void choose(Page page, String name, byte[] content) throws IOException {
        page.waitForFileChooser(() -> operate(page.locator("[type=file]"), "Space"))
                .setFiles(Files.write(directory.resolve(name), content));
    }

    private void scan(Page till, String code) {
        type(till, "code", code);
        press(till, "Continue|Verder");
    }

    private void charge(Page till, String amount) {
        type(till, "amount", amount);
        press(till, "Charge|Reken af");
    }

    private void officerStartsAScheme() throws IOException {
        look(office, "Waiting for you|Dit wacht op u");
        press(office, "New scheme|Nieuwe regeling");
        type(office, "title", "Winterjas");
        type(office, "amount", "75");
        tick(office, "CLOTHES");
        look(office, "gets €75.00 for clothes|krijgt € 75,00 voor kleding");
        press(office, "Start the scheme|Start de regeling", "Try the example|Probeer het voorbeeld");
        look(office, "€225.00|€ 225,00");
        press(office, "Grant|Ken toe", "Print the letters|Druk de brieven af");
        look(office, "Dear M. Verhoef|Beste M. Verhoef");
        office.pdf(new Page.PdfOptions()
                .setFormat("A4")
                .setPath(Path.of("target", "screenshots", "letters-" + language + ".pdf")));
        press(
                office,
                "Schemes|Regelingen",
                "Stop|Stoppen",
                "Stop for now|Zet stil",
                "Resume or end|Hervatten of beëindigen",
                "Resume|Hervat");
        office.waitForFunction("() => !document.querySelector('.badge.warn')");
    }

    private void shopRegisters() throws IOException {
        Page newcomer = visitor(language, width, addresses.get("Shop").split("#")[0]);
        look(newcomer, "Welcome|Welkom");
        press(newcomer, "Open the till|De kassa openen");
        type(newcomer, "name", "Aa <b>Jassen</b>");
        type(newcomer, "iban", "NL00 TEST 0123 4567 89");
        tick(newcomer, "noted");
        press(newcomer, "Register|Meld aan");
        look(newcomer, "The IBAN is not valid|Het IBAN klopt niet");
        type(newcomer, "iban", Iban.random(CountryCode.NL).toFormattedString());
        press(newcomer, "Register|Meld aan");
        look(newcomer, "You are registered|U bent aangemeld");
        press(office, "Shops|Winkels");
        look(office, "Aa <b>Jassen</b>");
        press(office, "Admit|Laat toe");
        read(office, "Saved|Opgeslagen");
        press(newcomer, "Look again|Kijk opnieuw");
        read(newcomer, "Or enter the code|Of vul de code in");
        newcomer.context().close();
    }

    private void parentPays() throws IOException {
        look(phone, "Code from your letter|Code uit uw brief");
        press(phone, "Start|Begin");
        look(phone, "€300.00|€ 300,00");
        press(phone, "Pay|Betalen");
        look(phone, "these digits|deze cijfers");
        scan(shop, phone.innerText(".code"));
        charge(shop, "301");
        look(shop, "can pay the rest|de rest zelf bijbetalen");
        charge(shop, "199");
        press(phone, "No|Nee");
        read(shop, "did not agree|niet bevestigd");
        charge(shop, "198");
        read(phone, "€198.00|€ 198,00");
        press(shop, "Next customer|Volgende klant");
        read(phone, "these digits|deze cijfers"); // the question has left the phone
        scan(shop, phone.innerText(".code"));
        shop.route(
                "**/v1/transactions",
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1)); // the answer gets lost
        charge(shop, "189,50");
        look(phone, "€189.50|€ 189,50");
        press(phone, "Yes, pay|Ja, betaal");
        look(shop, "Paid: €189.50|Betaald: € 189,50");
        read(phone, "€110.50|€ 110,50");
        press(phone, "Pay|Betalen");
        pool.evaluate(
                """
    async png => { // a camera that looks at the phone
      const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), one => one.charCodeAt(0))]));
      const canvas = Object.assign(document.createElement('canvas'), { width: 960, height: 720 });
      let size = 0;
      setInterval(() => canvas.getContext('2d').drawImage(image, 200, 80, 520 + ++size % 40, 520 + size % 40), 300);
      navigator.mediaDevices.getUserMedia = async () => canvas.captureStream();
    }""", Base64.getEncoder().encodeToString(phone.locator(".qr").screenshot()));
        press(pool, "Scan with the camera|Scan met de camera");
        read(pool, "12 visits|12 keer");
        assertThat(pool.innerText("main")).doesNotContain("Noor", "Kindpakket");
        press(pool, "Charge|Reken af");
        read(phone, "11 visits|11 keer");
        read(pool, "Paid|Betaald");
        press(shop, "Sales|Verkopen", "Refund|Teruggeven");
        type(shop, "amount", "9.5");
        press(shop, "Give back|Geef terug");
        look(shop, "Give no cash|Geef geen contant geld");
        press(phone, "Where|Waar");
        look(phone, "Zwembad De Plons");
    }

    private void parentAsksCostsBack() throws IOException {
        press(office, "Requests|Aanvragen", "Show the bill|Toon de rekening");
        office.waitForSelector("canvas");
        look(office, "advises: approve|adviseert: goedkeuren");
        type(office, "text", "Ja, dat kan.");
        press(office, "Send|Verstuur");
        read(office, "Saved|Opgeslagen");
        press(office, "Approve|Keur goed");
        read(office, "Nothing waits|Er wacht niets");
        press(phone, "Credit|Tegoed", "Ask costs back|Kosten terugvragen");
        type(phone, "amount", "40");
        choose(phone, "bill.jpg", Townsfolk.photo(""));
        look(phone, "Schoolkosten");
        press(phone, "Send|Verstuur");
        read(phone, "We are looking at it|Wij kijken ernaar");
        press(office, "Requests|Aanvragen", "Decline|Wijs af");
        read(office, "your own reason|uw eigen reden");
        type(office, "reason", text("The bill has another amount.|Op de rekening staat een ander bedrag."));
        press(office, "Decline|Wijs af");
        read(office, "Nothing waits|Er wacht niets");
        press(phone, "Spent|Uitgegeven");
        look(phone, "another amount|ander bedrag");
    }

    private void paperWorks() throws IOException {
        press(office, "Families|Gezinnen");
        look(office, "K10011");
        press(office, "C. El Idrissi", "Card with PIN|Pas met pincode");
        look(office, "K10002");
        press(office, "Make the card|Maak de pas");
        look(office, "Your PIN|Uw pincode");
        List<String> card = office.locator(".code").allInnerTexts();
        press(shop, "Till|Kassa");
        scan(shop, card.get(0).toLowerCase(Locale.ROOT));
        type(shop, "pin", card.get(1).equals("0000") ? "1111" : "0000");
        charge(shop, "20");
        look(shop, "The PIN is wrong|De pincode is fout");
        type(shop, "pin", card.get(1));
        charge(shop, "20");
        read(shop, "Paid|Betaald");
        press(office, "Back|Terug", "Coupons for Stadjerspas|Bonnen voor Stadjerspas", "Make coupons|Maak bonnen");
        look(office, "Use once|Eén keer geldig");
        press(pool, "Paper|Papier");
        type(pool, "codes", office.innerText(".code") + "\nB123");
        press(pool, "Enter|Voer in");
        look(pool, "Paid|Betaald");
        read(pool, "typing mistake|typfout");
    }

    /** One coupon is also used at a second till meanwhile. */
    private void tillWorksOffline() throws IOException {
        List<String> coupons = office.locator(".code").allInnerTexts();
        Page away = open("Pool");
        away.waitForFunction("() => Object.keys(localStorage).some(name => name.includes(' cards '))");
        away.evaluate("() => navigator.serviceWorker.ready");
        away.context().route("**", route -> route.fulfill(new Route.FulfillOptions().setStatus(502)));
        away.reload(); // as behind a proxy whose gateway is down
        read(away, "Till|Kassa");
        away.context().unrouteAll();
        away.context().setOffline(true);
        away.reload();
        press(phone, "Credit|Tegoed");
        String qr = new JsonMapper()
                .readTree(phone.waitForRequest("**/drawQr", () -> press(phone, "Pay|Betalen"))
                        .postData())
                .get("text")
                .asString();
        scan(away, qr.replace(",1,", ",2,"));
        read(away, "We do not know this code|Deze code kennen wij niet");
        for (String code : List.of(qr, coupons.get(1), coupons.get(2))) {
            scan(away, code);
            charge(away, "1");
            read(away, "Saved|Bewaard");
        }
        scan(away, qr);
        look(away, "has been used|al gebruikt");
        press(pool, "Till|Kassa");
        scan(pool, coupons.get(2));
        charge(pool, "1");
        read(pool, "Paid|Betaald");
        away.reload();
        away.context().setOffline(false);
        read(phone, "10 visits|10 keer");
        away.waitForFunction("() => document.querySelectorAll('.live li').length === 1");
        look(away, "Report to the town|Meld aan de gemeente");
        press(away, "Report to the town|Meld aan de gemeente");
        read(away, "Reported|Gemeld");
        press(away, "Help|Hulp");
        look(away, "Sale not booked|Verkoop niet geboekt");
        away.context().close();
    }

    private void officerPaysOut() throws IOException {
        press(office, "Payouts|Betalen");
        look(office, "€58.50|€ 58,50"); // the pool's 13 visits
        press(office, "Close the period|Sluit de periode");
        String order = Files.readString(
                office.waitForDownload(() -> press(office, "Download")).path());
        choose(office, "statement.xml", new MadeUpBank().execute(order));
        press(office, "Read it|Lees in");
        look(office, "Paid: 5.|Betaald: 5.");
        press(pool, "Money|Geld");
        look(pool, "€58.50|€ 58,50");
    }

    private void parentMoves() throws IOException {
        press(phone, "Help|Hulp");
        type(phone, "text", "Bel mij terug");
        press(phone, "Send|Verstuur");
        read(phone, "No answer yet|Nog geen antwoord");
        press(phone, "Show the code|Toon de code");
        look(phone, "Never give|nooit aan een ander");
        Page next = open("Parent");
        press(next, "Start|Begin");
        read(next, "has been used|al gebruikt");
        type(next, "code", phone.innerText(".code"));
        press(next, "Start|Begin");
        read(next, "€120.00|€ 120,00");
        press(phone, "Credit|Tegoed");
        read(phone, "Code from your letter|Code uit uw brief");
    }

    private void officerErases() throws IOException {
        press(office, "Families|Gezinnen", "S. Boateng", "Winterjas.*");
        type(office, "granted", "0");
        press(office, "Correct|Corrigeer");
        read(office, "Saved|Opgeslagen");
        press(office, "Erase this family|Dit gezin wissen");
        look(office, "may no longer pay|mag niet meer met het tegoed");
        tick(office, "sure");
        press(office, "Block all credit|Blokkeer al het tegoed");
        read(office, "All credit is blocked|Al het tegoed is geblokkeerd");
        press(office, "Erase this family|Dit gezin wissen", "Winterjas.*");
        look(office, "A mistake of ours|Een fout van ons");
        tick(office, "sure");
        press(office, "Erase for good|Wis voorgoed");
        read(office, "municipality: erased|gemeente: gewist");
        look(office, "neighbour: erased|buurgemeente: gewist");
        assertThat(office.waitForDownload(() -> press(office, "Download the receipt|Download het bewijs"))
                        .path())
                .isNotEmptyFile();
    }

    private void auditorChecks() throws IOException {
        Page audit = open("Auditor");
        look(audit, "Proven|Bewezen");
        assertThat(Files.readString(audit.waitForDownload(() -> press(audit, "Export the year.*|Exporteer het jaar.*"))
                        .path()))
                .contains(text("\"Paid\",\"189.50\"|\"Betaald\";\"189,50\""));
        for (String total : List.of("€.?32.50", "€.?9.50", "€.?150.00")) { // a bill, a refund, grants with a correction
            press(audit, total, total, "Check all lines|Controleer alle regels");
            read(audit, "All lines are proven|Alle regels zijn bewezen");
            press(audit, "Totals|Totalen");
        }
        press(audit, "€.?963.10");
        look(audit, "Payee|Ontvanger");
        press(audit, "€.?963.10", "Check all lines|Controleer alle regels", "Show the proof|Toon het bewijs");
        read(audit, "All lines are proven|Alle regels zijn bewezen");
        look(audit, "key signed for|houder tekende");
        audit.route(
                "**/journal",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setBody(route.fetch()
                                .text()
                                .replace(":18950,", ":18949,")
                                .replace(":2000,", ":2001,"))));
        audit.reload();
        press(audit, "Check all lines|Controleer alle regels");
        read(audit, "Do not rely|Vertrouw deze cijfers niet");
    }
}
