package org.tallystick.acceptance;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.InvoiceDesk;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.MySupplier;
import org.tallystick.model.Hash;

/** Follows an external supplier (Dutch, on a phone) from registration to invoice. The budget holder uses English on a desktop. */
class TownSuppliersIT extends TownBrowser {
    private static final Particulars GARDENER = SupplierDesk.particulars("Tuinwerk Jansen");
    private static final long BUDGET = 1_000_000_000;

    private final DemoOrganisation client = town.organisation(DemoTopology.INSURER);

    TownSuppliersIT() {
        super(DemoTopology.SMALL_REGION);
    }

    @Test
    void aSupplierRegistersSignsStatesItsWorkAndGetsBackInWithItsCode() throws IOException {
        speak("nl");
        Page phone = open(client.uri(), "supplier");
        String code = register(phone);
        ApplicationClient supplier =
                client.client(PrintedCode.parse(code).orElseThrow().key(""));
        Party party = supplier.call(new MySupplier()).orElseThrow().party();
        admit();

        speak("nl");
        bill(phone, party);
        go(phone, "supplier/details");
        look(phone, "Uw code", "supplier-details");
        press(phone, "Uitloggen");
        read(phone, "Ik ben al aangemeld");
        type(phone, "code", code);
        press(phone, "Openen");
        look(phone, "Onderhoud van de binnentuin", "supplier-overview");
    }

    /** Returns the code. */
    private String register(Page phone) throws IOException {
        read(phone, "Ik ben nieuw");
        phone.fill("[name=name]", GARDENER.name());
        phone.fill("[name=street]", GARDENER.street());
        phone.fill("[name=postcode]", GARDENER.postcode());
        phone.fill("[name=city]", GARDENER.city());
        phone.fill("[name=number]", GARDENER.number());
        phone.fill("[name=vatNumber]", GARDENER.vatNumber());
        phone.fill("[name=iban]", GARDENER.iban() + "0");
        tick(phone, "noted");
        press(phone, "Aanmelden");
        look(phone, "geldig IBAN", "supplier-entrance");
        String code = phone.innerText("p.code");
        type(phone, "iban", GARDENER.iban());
        press(phone, "Aanmelden");
        look(phone, "Twee budgethouders controleren", "supplier-waits");
        return code;
    }

    private void admit() throws IOException {
        speak("en");
        Page desk = staff(client, Organisation.BUDGET_HOLDER, 0, "contracts/suppliers");
        look(desk, GARDENER.name(), "suppliers");
        press(desk, GARDENER.name());
        look(desk, "trade register", "supplier-file");
        press(desk, "Ask for approval");
        read(desk, "Add a supplier");
        Hash order = client.budgetHolder(1)
                .call(ListOrders.first(true))
                .orders()
                .get(0)
                .order();
        go(desk, "contracts/order?id=" + order);
        look(desk, "Becomes an outside supplier", "supplier-order");
        client.budgetHolder(1).approve(order);
    }

    private void bill(Page phone, Party party) throws IOException {
        LocalDate today = town.today();
        YearMonth period = YearMonth.from(today);
        TermsDesk.publish(client);
        TermsDesk.budget(client, today.getYear(), BUDGET);
        OfferedTerms offer = new TermsBuilder(TermsDesk.partyOf(client), party, today, today.plusYears(1))
                .titleAndDescription("Onderhoud van de binnentuin", "")
                .rate("Hovenier", 5_000)
                .build();
        TermsDesk.propose(client, offer);

        go(phone, "supplier/agreement?id=" + offer.agreement());
        look(phone, "U bent aan de beurt", "supplier-terms");
        tick(phone, "sure");
        press(phone, "Tekenen", "Werk verklaren");
        type(phone, "worker0", "Joris Jansen");
        type(phone, "quantity0", "10");
        press(phone, "Controleer");
        read(phone, "Wat u zou tekenen");
        phone.locator(".preview button").last().click();
        look(phone, "Getekend. Hieronder", "supplier-statement");

        Hash work = WorkDesk.show(client.manager(), offer.agreement(), period)
                .get(0)
                .id();
        WorkDesk.accept(client.manager(), List.of(new DeskStatement(work, offer.agreement(), period, "", 50_000)));
        new InvoiceDesk(client).await(offer.agreement(), 1);
        go(phone, "supplier/invoices");
        look(phone, "605,00", "supplier-invoices");
    }
}
