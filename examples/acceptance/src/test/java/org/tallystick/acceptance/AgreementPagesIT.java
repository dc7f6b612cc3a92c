package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SignAgreement;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.model.Hash;

/** The contract generator: one organisation proposes in English at a desk, and the other signs and amends in Dutch on a phone. */
class AgreementPagesIT extends TownBrowser {
    private final DemoOrganisation client =
            town.organisation(DemoTopology.SMALL_REGION.members().get(0).id());
    private final DemoOrganisation supplier =
            town.organisation(DemoTopology.SMALL_REGION.members().get(1).id());

    AgreementPagesIT() {
        super(DemoTopology.SMALL_REGION);
    }

    @Test
    void anEmptyFormBecomesARunningAgreementAndThenAnAmendment() throws IOException {
        TermsDesk.publish(supplier);
        TermsDesk.publish(client);
        client.catchUpWith(supplier);

        speak("en");
        Page desk = staff(client, Organisation.BUDGET_HOLDER, 1, "contracts/new-agreement");
        Hash id = propose(desk);
        go(desk, "contracts/organisation");
        look(desk, "Year budgets", "organisation");
        client.budgetHolder(0)
                .approve(TermsDesk.show(client, id).order().orElseThrow().order());
        supplier.catchUpWith(client);

        speak("nl");
        Page phone = staff(supplier, Organisation.BUDGET_HOLDER, 0, "contracts/agreement?id=" + id.toHex());
        read(phone, "U bent aan de beurt om te tekenen");
        tick(phone, "sure");
        press(phone, "Tekenen");
        read(phone, "Uw deel is gedaan");
        TermsDesk.sign(supplier, TermsDesk.newest(supplier, id));
        look(phone, "Door alle partijen getekend", "agreement-running");
        phone.pdf(new Page.PdfOptions()
                .setPreferCSSPageSize(true)
                .setPath(Path.of("target/screenshots/town-agreement-nl.pdf")));
        OfferedTerms amendment = amend(phone, id);

        speak("en");
        client.catchUpWith(supplier);
        approveAmendment(desk, amendment);
        assertThat(TermsDesk.show(client, id).row().orElseThrow().version()).isEqualTo(2);
    }

    private Hash propose(Page desk) throws IOException {
        read(desk, "Start from:");
        desk.fill("[name=ratePrice0]", "85.125");
        desk.press("[name=ratePrice0]", "Enter");
        look(desk, "This number can be read in two ways", "agreement-form");
        desk.selectOption("[name=other]", supplier.id());
        desk.fill("[name=title]", "Advice on housing <b>2</b>");
        desk.fill("[name=rateName0]", "Policy adviser");
        desk.fill("[name=ratePrice0]", "85.50");
        desk.fill("[name=maximum]", "50,000");
        desk.press("[name=maximum]", "Enter");
        look(desk, "per hour: €85.50", "agreement-preview");
        press(desk, "Propose this text");
        read(desk, "Your part is done");
        return Hash.fromHex(desk.url().replaceFirst(".*id=", ""));
    }

    private OfferedTerms amend(Page phone, Hash id) throws IOException {
        press(phone, "Wijzigen");
        type(phone, "ratePrice0", "90");
        press(phone, "Mijlpaal toevoegen");
        type(phone, "milestoneName0", "Eindrapport");
        type(phone, "milestonePrice0", "2500");
        look(phone, "Overige voorwaarden", "agreement-amend");
        press(phone, "Tekst lezen", "Deze tekst voorstellen");
        read(phone, "Uw deel is gedaan");
        OfferedTerms amendment = TermsDesk.newest(supplier, id);
        TermsDesk.propose(supplier, amendment);
        return amendment;
    }

    private void approveAmendment(Page desk, OfferedTerms amendment) throws IOException {
        Hash id = amendment.agreement();
        Hash order = client.budgetHolder(0)
                .prepare(new SignAgreement(id, 2, amendment.terms().hash()));
        go(desk, "contracts/order?id=" + order.toHex());
        look(desk, "What changes from version 1", "agreement-order");
        go(desk, "contracts/agreement?id=" + id.toHex());
        look(desk, "per hour: €90.00", "agreement-approve");
        desk.check("[name=sure]");
        press(desk, "Approve and sign");
        read(desk, "Version 2, in force");
        go(desk, "contracts/agreements");
        look(desk, "Advice on housing <b>2</b>", "agreements");
    }
}
