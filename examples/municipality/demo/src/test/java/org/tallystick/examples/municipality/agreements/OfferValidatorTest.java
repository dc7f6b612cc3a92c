package org.tallystick.examples.municipality.agreements;

import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.CheckTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.model.Decimal;

class OfferValidatorTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation delft = HarnessTerms.member(region, "delft");
    private final HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");

    private TermsBuilder form() {
        return HarnessTerms.between(delft, gouda).rate("Adviser", 8_500);
    }

    private void assertRejectedImmediately(String reason, OfferedTerms offer) {
        delft.rejects(reason, delft.teamLead(), new CheckTerms(offer));
        delft.rejects(reason, delft.budgetHolder(0), new ProposeAgreement(offer));
    }

    @Test
    void namesWhatIsWrongWithTheFigures() {
        RateName distance = new RateName("Travel", Wording.Unit.KILOMETRE);
        assertRejectedImmediately(
                "FractionOfCent", form().rate(distance, Decimal.parse("0.235")).build());
        assertRejectedImmediately(
                "WrongDates",
                form().term(region.today(), region.today().minusDays(1)).build());
        assertRejectedImmediately(
                "WrongPrices", form().milestone("All", 200).maximum(100).build());
        assertRejectedImmediately("WrongVat", form().vat(VatCategory.S, 0, "").build());
        assertRejectedImmediately("NoMandates", form().mandates(0, 0).build());
        assertRejectedImmediately(
                "WrongRouting", form().codes(Codes.NONE, Codes.NONE, "12").build());
    }

    @Test
    void namesWhatIsWrongWithTheParties() {
        Party breda = new Party("breda");
        assertRejectedImmediately(
                "NoParticulars", form().parties(new Party("delft"), breda).build());
        Particulars full = TermsDesk.particulars("Breda");
        region.organisation("breda")
                .carryOut(new ChangeParticulars(new Particulars(
                        full.name(),
                        full.street(),
                        full.postcode(),
                        full.city(),
                        full.kind(),
                        full.number(),
                        "",
                        full.iban())));

        assertRejectedImmediately(
                "NoVatNumber", form().parties(new Party("delft"), breda).build());
        assertRejectedImmediately(
                "NoVatNumber",
                form().parties(breda, new Party("delft"))
                        .vat(VatCategory.AE, 0, "")
                        .build());
        assertRejectedImmediately(
                "WrongParties", form().parties(breda, new Party("gouda")).build());
        delft.carryOut(new ProposeAgreement(form().parties(new Party("delft"), breda)
                .vat(VatCategory.O, 0, "")
                .build()));
    }

    @Test
    void namesWhatIsWrongWithAnAmendment() {
        OfferedTerms first = HarnessTerms.agree(form().build(), delft, gouda);
        assertRejectedImmediately("OutOfDate", first);
        assertRejectedImmediately(
                "WrongAmendment",
                TermsBuilder.after(first).periods(Cycle.QUARTER, true).build());
        assertRejectedImmediately(
                "WrongAmendment",
                TermsBuilder.after(first)
                        .parties(new Party("gouda"), new Party("delft"))
                        .build());

        OfferedTerms second = TermsBuilder.after(first).maximum(20_000_000).build();
        gouda.carryOut(new ProposeAgreement(second));
        assertRejectedImmediately("ProposalsOpen", TermsBuilder.after(first).build());
        delft.carryOut(HarnessTerms.signing(second));
        assertRejectedImmediately("OutOfDate", TermsBuilder.after(first).build());
    }
}
