package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.Agreements.Agreed;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeYearBudget;
import org.tallystick.examples.municipality.statements.HarnessWork;
import org.tallystick.model.Amount;

class TermsOrdersTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessWork work = new HarnessWork(region, "village", terms -> terms);
    private final HarnessOrganisation town = region.organisation("town");
    private final HarnessOrganisation village = region.organisation("village");

    private TermsBuilder amendment() {
        Agreements agreements = new Agreements(town.organisation());
        Agreed agreed =
                agreements.get(agreements.idsOf(town.organisation().party()).get(0));
        return TermsBuilder.after(new OfferedTerms(agreed.id(), agreed.version(), agreed.terms(), agreed.wording()));
    }

    @Test
    void theApproversOfAnAmendmentAreWarnedOfTheStatementsThatExpire() {
        work.approved("Anna;Adviser;;10");
        OfferedTerms offer = amendment().price(0, 9_000).build();
        Note lapse = Note.warning("OpenStatementsLapse", "amount", Amount.of(80_000));

        Draft proposal = town.call(town.budgetHolder(0), new ProposeAgreement(offer));
        assertThat(town.notes(proposal)).containsExactly(lapse);
        town.approve(proposal);
        assertThat(town.notes(proposal)).isEmpty();
        assertThat(village.notes(village.call(village.budgetHolder(0), HarnessTerms.signing(offer))))
                .containsExactly(lapse);
    }

    @Test
    void noOrderIsPreparedForLessThanWhatIsAccepted() {
        work.billed("Anna;Adviser;;100");
        town.rejects(
                "BelowAccepted",
                town.budgetHolder(0),
                new ProposeAgreement(amendment().maximum(799_999).build()));
        town.rejects("BelowAccepted", town.budgetHolder(0), new ChangeYearBudget(2027, Amount.of(799_999)));
    }

    @Test
    void anOrderThatTheOtherSideHasOvertakenDoesNotBlockTheSignature() {
        Draft own = town.call(
                town.budgetHolder(0),
                new ProposeAgreement(amendment().price(0, 7_000).build()));
        town.rejects(
                "TermsOrderWaits",
                town.budgetHolder(1),
                new ProposeAgreement(amendment().build()));
        OfferedTerms theirs = amendment().price(0, 9_000).build();
        village.carryOut(new ProposeAgreement(theirs));

        town.carryOut(HarnessTerms.signing(theirs));

        assertThat(town.tryToApprove(own)).containsExactly("OutOfDate");
    }

    @Test
    void theApproverIsWarnedOfAPartyThatHasTakenTheNameOfAnother() {
        HarnessOrganisation swindler = HarnessTerms.member(region, "city");
        swindler.carryOut(new ChangeParticulars(TermsDesk.particulars("Gemeente Village")));
        OfferedTerms offer =
                HarnessTerms.between(town, swindler).rate("Adviser", 8_000).build();
        swindler.carryOut(new ProposeAgreement(offer));

        Draft signing = town.call(town.budgetHolder(0), HarnessTerms.signing(offer));

        assertThat(town.notes(signing))
                .containsExactly(Note.warning(
                        "PartyHasNamesake", "name", "Gemeente Village", "party", "city", "other", "village"));
    }

    @Test
    void aMemberThatProposesAndWithdrawsWithoutEndDoesNotFillTheLists() {
        Party proposer = village.organisation().party();
        for (int i = 0; i < Agreements.MAX_DECLINED + 5; i++) {
            AgreementTerms terms = HarnessTerms.between(town, village)
                    .rate("Adviser", 100 + i)
                    .build()
                    .terms();
            village.order(ProposeTerms.first(proposer, terms));
            village.clerk().call(new DeclineTerms(proposer, terms.hash(), 1, terms.hash()));
        }

        assertThat(new Agreements(town.organisation()).idsOf(town.organisation().party()))
                .hasSize(1 + Agreements.MAX_DECLINED);
    }
}
