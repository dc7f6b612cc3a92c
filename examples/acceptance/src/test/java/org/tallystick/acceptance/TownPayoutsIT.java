package org.tallystick.acceptance;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ListOwed;
import org.tallystick.examples.municipality.shops.ShopOperations;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.Hash;

/** The screens for payouts: an officer pays a shop whose account is closed, and shop and auditor look on. */
class TownPayoutsIT extends TownBrowser {
    @ParameterizedTest
    @ValueSource(strings = {"en", "nl"})
    void aPeriodIsClosedPaidAndComesBack(String spoken) throws IOException {
        speak(spoken);
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Bankpakket " + spoken));
        ShopDetails details = Shopkeepers.details("Boekhandel Giro " + spoken, Trade.CULTURE);
        PrintedCode code = PrintedCode.random(ShopOperations.CODE_KIND);
        Shopkeepers.admit(town, Shopkeepers.register(town, code.key(""), details), scheme);
        Resident family = Residents.household(town, scheme);
        new Till(town, code.key(""), Trade.CULTURE)
                .pay(new PayingPhone(town, Residents.activate(town, family, scheme)), scheme, Quantity.cents(25_090));

        Page office = officer(0);
        go(office, "office/payouts");
        look(office, details.name(), "payouts-owed");
        press(office, "Close the period|Sluit de periode");
        read(office, "waits for a colleague|wacht op een collega");
        approveLatest();
        long period = town.officer(0).call(new ListOwed()).period() - 1;
        go(office, "office/period?number=" + period);
        byte[] file = Files.readAllBytes(office.waitForDownload(() -> press(office, "Download pain.001.001.03"))
                .path());
        look(office, "pain.001-" + period + ".xml", "payouts-period");

        FakeBank bank = new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS);
        bank.close(details.iban());
        bank.submit(file);
        go(office, "office/payouts");
        choose(office, "statement.zip", FakeBank.zip(bank.statement(Style.USUAL)));
        press(office, "Read the file|Lees het bestand in", details.name() + ".*");
        look(office, "A decision waits|Een besluit wacht", "payouts-task");
        Hash order = approveLatest().order();
        town.catchUp();

        Page auditor = auditor();
        go(auditor, "audit/order?id=" + order.toHex());
        look(auditor, "Anyone can write a bank file|Iedereen kan een bankbestand schrijven", "payouts-return");
        go(auditor, "audit/period?number=" + period);
        look(auditor, "SHA-256", "payouts-audited");
        read(auditor, details.name());
        go(auditor, "audit/payouts");
        String altered =
                new String(file, StandardCharsets.UTF_8).replace(details.iban(), Shopkeepers.iban("6660000001"));
        choose(auditor, "own.xml", FakeBank.statementFor(altered.getBytes(StandardCharsets.UTF_8)));
        press(auditor, "Compare|Vergelijk");
        look(auditor, "Transfers with the approved|Overboekingen met het goedgekeurde", "payouts-checked");

        Page shop = open("till/payouts?code=" + code.text());
        look(shop, "Money came back|kwam geld terug", "payouts-shop");
    }
}
