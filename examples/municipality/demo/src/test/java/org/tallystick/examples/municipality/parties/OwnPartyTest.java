package org.tallystick.examples.municipality.parties;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeYearBudget;
import org.tallystick.examples.municipality.parties.PartiesPart.ListParties;
import org.tallystick.examples.municipality.parties.PartiesPart.ListedBudget;
import org.tallystick.examples.municipality.parties.PartiesPart.OrganisationView;
import org.tallystick.examples.municipality.parties.PartiesPart.PartyList;
import org.tallystick.examples.municipality.parties.PartiesPart.ShowOrganisation;
import org.tallystick.examples.municipality.suppliers.HarnessSupplier;
import org.tallystick.model.Amount;

class OwnPartyTest {
    private static final String OIN = "00000001001234567000";
    private static final String VAT = "NL001234567B01";
    private static final String IBAN = "NL91ABNA0417164300";

    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation delft = region.organisation("delft");

    private static ChangeParticulars typed(String oin, String vatNumber, String iban) {
        return new ChangeParticulars(new Particulars(
                "Gemeente Delft", "Markt 87", "2611 GW", "Delft", NumberKind.OIN, oin, vatNumber, iban));
    }

    private OrganisationView view() {
        return delft.call(delft.teamLead(), new ShowOrganisation());
    }

    @Test
    void twoBudgetHoldersPublishParticularsInOneSpelling() {
        delft.rejects("NotAllowed", delft.manager(), typed(OIN, VAT, IBAN));
        Draft order = delft.call(delft.budgetHolder(0), typed(OIN, "nl 0012.34.567.b01", "nl91 abna 0417 1643 00"));
        assertThat(view().particulars()).isEmpty();
        assertThat(view().waiting()).hasSize(1);
        delft.approve(order);
        assertThat(view().particulars()).contains(typed(OIN, VAT, IBAN).particulars());
    }

    @Test
    void eachWrongNumberHasItsReason() {
        delft.rejects("WrongOin", delft.budgetHolder(0), typed(OIN.substring(1), VAT, IBAN));
        delft.rejects("WrongOin", delft.budgetHolder(0), typed(OIN + "0", VAT, IBAN));
        delft.rejects("WrongVatNumber", delft.budgetHolder(0), typed(OIN, "NL1234", IBAN));
        delft.rejects("WrongIban", delft.budgetHolder(0), typed(OIN, VAT, "NL91ABNA0417164301"));
        delft.carryOut(typed(OIN, VAT, IBAN));
        delft.rejects("VatNumberStays", delft.budgetHolder(0), typed(OIN, "", IBAN));
        HarnessOrganisation gouda = region.organisation("gouda");
        gouda.rejects("NumberOfOther", gouda.budgetHolder(0), typed(OIN, VAT, IBAN));
    }

    @Test
    void theApproverIsWarnedOfAnotherAccountAndTheOldVersionStays() {
        delft.carryOut(typed(OIN, VAT, IBAN));
        Draft order = delft.call(delft.budgetHolder(0), typed(OIN, VAT, "NL02ABNA0123456789"));
        assertThat(delft.notes(order))
                .containsExactly(Note.warning("OwnIbanChanges", "before", IBAN, "after", "NL02ABNA0123456789"));
        delft.approve(order);
        assertThat(new PartyDirectory(delft.organisation())
                        .get(new Party("delft"), 1)
                        .iban())
                .isEqualTo(IBAN);
    }

    @Test
    void aBudgetIsForOneYear() {
        delft.carryOut(new ChangeYearBudget(2027, Amount.of(500)));
        assertThat(view().budgets())
                .containsExactly(new ListedBudget(2027, new YearBudget(Amount.of(500), Amount.ZERO, Amount.ZERO)));
        delft.rejects("WrongBudgetYear", delft.budgetHolder(0), new ChangeYearBudget(2025, Amount.of(500)));
    }

    @Test
    void theDirectoryHasMembersAndOnlyTheOwnOutsideSuppliers() {
        HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");
        HarnessSupplier.registered(region, delft, "Painter").admitted();
        HarnessSupplier.registered(region, gouda, "Plumber").admitted();

        PartyList list = delft.call(delft.teamLead(), new ListParties());

        assertThat(list.own()).isEmpty();
        assertThat(list.others())
                .extracting(listed -> listed.particulars().name())
                .containsExactly("Gemeente gouda", "Painter");
    }
}
