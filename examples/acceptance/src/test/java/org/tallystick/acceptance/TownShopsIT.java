package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.PrintedCode;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PaperDesk.PinCard;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.paper.PaperOperations;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.fixtures.Programs;

/** The screens for shops and for paper. */
class TownShopsIT extends TownBrowser {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"nl", "en"})
    void aShopRegistersIsAdmittedAndSeesWhatTheOfficeDoes(String spoken) throws IOException {
        speak(spoken);
        String name = text("Cycles Vermeer|Tweewielers Bos");
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget(text("Bicycle plan|Fietsplan")));
        ShopDetails real = Shopkeepers.details(name, Trade.CLOTHES);
        Shopkeepers.admitted(town, real, scheme);

        Page till = open("till");
        String code = register(till, name + " B.V.", real.chamberNumber());
        String account = AccountCodec.idOf(
                        PrintedCode.parse(code).orElseThrow().key("").publicKey())
                .hash()
                .toHex();

        Page desk = officer(0);
        go(desk, "office/shops");
        press(desk, "Make an invitation|Uitnodiging maken");
        look(desk, "Code of the invitation|Code van de uitnodiging", "shops-list");
        go(desk, "office/shop?account=" + account);
        look(desk, "Another shop has nearly this name|Een andere winkel heet bijna net zo", "shops-admit");
        askApproval(desk, "Ask for approval|Goedkeuring vragen");

        go(desk, "office/shop?account=" + account);
        press(desk, "Change the details|Gegevens wijzigen");
        type(desk, "iban", Shopkeepers.iban("6660000002"));
        Summary change = askApproval(desk, "Ask for approval|Goedkeuring vragen");
        press(desk, "Suspend now|Nu schorsen");
        look(desk, "The shop is suspended.|De winkel is geschorst.", "shops-file");
        go(desk, "office/order?id=" + change.order().toHex());
        look(desk, "Call the shop on a number|Bel de winkel op een bekend nummer", "shops-order");

        Page second = open("till");
        type(second, "code", code);
        press(second, "Open the till|Kassa openen");
        read(second, "Your details have been changed.|Uw gegevens zijn gewijzigd.");
        go(second, "till/shop");
        press(second, "Stop taking part|Niet meer meedoen");
        read(second, "Has left|Is gestopt");
        look(second, "Your shop is suspended.|Uw winkel is geschorst.", "shops-own");
    }

    /** Returns the shop's code. */
    private String register(Page till, String name, String chamberNumber) throws IOException {
        Map.of(
                        "name",
                        name,
                        "street",
                        "Kade",
                        "number",
                        "7",
                        "postcode",
                        "9999kd",
                        "place",
                        "Kerfstede",
                        "chamberNumber",
                        chamberNumber,
                        "accountHolder",
                        name,
                        "iban",
                        "TR61 0000 1000 0000 0000 0000 01")
                .forEach((field, value) -> type(till, field, value));
        String code = till.locator(".code").first().textContent().replace(" ", "");
        tick(till, "noted");
        press(till, "Register|Aanmelden");
        look(till, "We cannot pay to this country.|Naar dit land kunnen wij niet betalen.", "shops-register");
        type(till, "iban", Shopkeepers.iban("55" + chamberNumber));
        press(till, "Register|Aanmelden");
        look(till, "Two of our staff check|Twee medewerkers controleren", "shops-wait");
        return code;
    }

    @ParameterizedTest
    @ValueSource(strings = {"nl", "en"})
    void paperIsPrintedReadByAScannerAndSeenByFamilyAndAuditor(String spoken) throws Exception {
        speak(spoken);
        String title = text("Child package|Kindpakket op papier");
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget(title));
        PrivateKey shop = Shopkeepers.admitted(
                town, Shopkeepers.details(text("The Toy Box|Speelgoed De Bal"), Trade.TOYS), scheme);
        Till till = new Till(town, shop, Trade.TOYS);
        Resident resident = Residents.household(town, scheme);
        String person = "office/member-paper?family=" + resident.id().toHex() + "&right="
                + resident.right(scheme).hash().toHex();

        Page desk = officer(0);
        go(desk, person);
        press(desk, "Coupons for .*|Bonnen voor .*");
        askApproval(desk, "Make coupons|Bonnen maken");
        List<PrintedCode> coupons = scanPrinted(posted(PaperOperations.COUPON_TEMPLATE, title), "coupons", 2);
        assertThat(coupons).hasSize(3);
        till.book(PaperDesk.couponSale(
                town, coupons.get(0), AccountCodec.idOf(shop.publicKey()), Trade.TOYS, Quantity.cents(1_995)));

        go(desk, person);
        press(desk, "A card with a PIN|Een pas met pincode");
        look(desk, "Reverse the payment|Betaling terugdraaien", "paper-member");
        Summary order = askApproval(desk, "Make the card|Pas maken");
        PrintedCode card = scanPrinted(posted(PaperOperations.CARD_TEMPLATE, title), "card", 1)
                .get(0);

        go(desk, "office/paper");
        look(desk, "All paper|Al het papier", "paper-office");
        Page pin = posted(PaperOperations.PIN_TEMPLATE, order.order().toHex());
        look(pin, "The PIN of your card|De pincode van uw pas", "paper-pin");
        print(pin, "pin", 1);
        PinCard working = new PinCard(card, order.order(), codesOn(pin).get(0));
        till.book(PaperDesk.cardSale(town, working, scheme, shop, Trade.TOYS, Quantity.cents(4_000)));

        Page phone = open("holder?code=" + resident.letter().text());
        press(phone, "Start|Begin");
        read(phone, "Keep your recovery code|Bewaar uw herstelcode");
        press(phone, "I have kept the code|Ik heb de code bewaard");
        read(phone, "What you have left|Dit hebt u nog");
        go(phone, "holder/paper");
        press(phone, "Block|Blokkeren");
        tick(phone, "sure");
        press(phone, "Block now|Nu blokkeren");
        look(phone, "It is blocked.|Het is geblokkeerd.", "paper-own");

        Page audit = auditor();
        go(audit, "audit/paper");
        look(
                audit,
                "Made by Olga Visser, approved by Otto de Wit|Gemaakt door Olga Visser, goedgekeurd door Otto de Wit",
                "paper-audit");
    }

    private Page posted(String template, String text) {
        return printStation(town.printService()
                .await(DemoTown.TOWN, template, letter -> letter.json().contains(text)));
    }

    private Summary askApproval(Page page, String button) {
        press(page, button);
        read(page, "This waits for a colleague.|Dit wacht op een collega.");
        Summary order = approveLatest();
        assertThat(order.failed()).isZero();
        return order;
    }

    /** Prints the page and checks that an independent decoder reads exactly its codes from the printout. */
    private List<PrintedCode> scanPrinted(Page page, String name, int sheets) throws Exception {
        look(page, "Kind regards|Met vriendelijke groet", "paper-" + name);
        List<String> codes = codesOn(page);
        assertThat(Programs.run(new ProcessBuilder(
                                "zbarimg", "--quiet", "--nodbus", "--raw", print(page, name, sheets)))
                        .lines())
                .containsExactlyInAnyOrderElementsOf(codes);
        return codes.stream().map(code -> PrintedCode.parse(code).orElseThrow()).toList();
    }

    /** Returns the picture of the last sheet. */
    private String print(Page page, String name, int sheets) throws Exception {
        Path pdf = directory.resolve(name + ".pdf");
        page.pdf(new Page.PdfOptions().setPath(pdf).setFormat("A4").setPreferCSSPageSize(true));
        assertThat(Programs.run(new ProcessBuilder("pdfinfo", pdf.toString())))
                .containsPattern("Pages: +" + sheets + "\n");
        String sheet = Path.of("target", "screenshots", "town-sheet-" + name + "-" + language)
                .toString();
        Programs.run(new ProcessBuilder(
                "pdftoppm", "-png", "-r", "100", "-f", "" + sheets, "-singlefile", pdf.toString(), sheet));
        return sheet + ".png";
    }

    private static List<String> codesOn(Page page) {
        return page.locator(":is(.letter, .ticket) .code").allTextContents().stream()
                .map(code -> code.replace(" ", ""))
                .toList();
    }
}
