package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementStanding;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementView;
import org.tallystick.examples.municipality.agreements.AgreementOperations.DeclineAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SigningTurn;
import org.tallystick.examples.municipality.agreements.AgreementOperations.TermsView;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;

class AgreementViewsTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation delft = HarnessTerms.member(region, "delft");
    private final HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");
    private final OfferedTerms first =
            HarnessTerms.between(delft, gouda).rate("Adviser", 8_500).build();

    private AgreementView view(HarnessOrganisation node) {
        return node.call(node.teamLead(), new ShowAgreement(first.agreement(), Optional.empty()));
    }

    private void assertStatus(HarnessOrganisation node, AgreementStanding standing, SigningTurn turn) {
        assertThat(List.of(view(node).standing(), view(node).turn())).isEqualTo(List.of(standing, turn));
        assertThat(node.call(node.teamLead(), new ListAgreements()))
                .singleElement()
                .satisfies(listed -> {
                    assertThat(List.of(listed.standing(), listed.turn())).isEqualTo(List.of(standing, turn));
                    assertThat(listed.title()).contains(first.wording().title());
                });
    }

    @Test
    void saysAtEachStepWhoMustAct() {
        Draft proposal = delft.call(delft.budgetHolder(0), new ProposeAgreement(first));
        assertStatus(delft, AgreementStanding.DRAFT, SigningTurn.COLLEAGUE);
        assertThat(gouda.call(gouda.teamLead(), new ListAgreements())).isEmpty();

        delft.approve(proposal);
        assertStatus(delft, AgreementStanding.PROPOSED, SigningTurn.OTHER_PARTY);
        assertStatus(gouda, AgreementStanding.PROPOSED, SigningTurn.OWN_PARTY);

        Draft signature = gouda.call(gouda.budgetHolder(0), HarnessTerms.signing(first));
        assertStatus(gouda, AgreementStanding.PROPOSED, SigningTurn.COLLEAGUE);
        gouda.approve(signature);
        assertStatus(gouda, AgreementStanding.RUNNING, SigningTurn.NONE);
        assertThat(view(gouda).maySign()).isFalse();

        region.advanceTo(first.terms().lastDay().plusDays(1));
        assertStatus(delft, AgreementStanding.ENDED, SigningTurn.NONE);
    }

    @Test
    void showsAnAmendmentBesideTheVersionBeforeUntilItIsDeclined() {
        HarnessTerms.agree(first, delft, gouda);
        OfferedTerms second = TermsBuilder.after(first).price(0, 9_000).build();
        delft.carryOut(new ProposeAgreement(second));

        assertStatus(gouda, AgreementStanding.RUNNING, SigningTurn.OWN_PARTY);
        assertThat(view(gouda).shown().after().terms()).isEqualTo(second.terms());
        assertThat(view(gouda).shown().before().orElseThrow().terms()).isEqualTo(first.terms());

        gouda.call(
                gouda.budgetHolder(0),
                new DeclineAgreement(first.agreement(), 2, second.terms().hash()));
        assertStatus(delft, AgreementStanding.RUNNING, SigningTurn.NONE);
        assertThat(view(delft).shown().after().version()).isEqualTo(1);
        assertThat(view(delft).versions()).containsExactly(1, 2);
    }

    @Test
    void aPartySeesNoVersionFromBeforeItCameOrAfterItLeft() {
        HarnessOrganisation breda = HarnessTerms.member(region, "breda");
        HarnessTerms.agree(first, delft, gouda);
        OfferedTerms transfer = TermsBuilder.after(first)
                .parties(new Party("delft"), new Party("breda"))
                .build();
        delft.carryOut(new ProposeAgreement(transfer));
        assertStatus(breda, AgreementStanding.PROPOSED, SigningTurn.OWN_PARTY);
        breda.carryOut(HarnessTerms.signing(transfer));
        gouda.carryOut(HarnessTerms.signing(transfer));
        HarnessTerms.agree(TermsBuilder.after(transfer).price(0, 100).build(), delft, breda);

        assertStatus(gouda, AgreementStanding.TRANSFERRED, SigningTurn.NONE);
        assertThat(view(gouda).versions()).containsExactly(1, 2);
        assertThat(view(gouda).row()).isEmpty();
        assertThat(view(breda).versions()).containsExactly(2, 3);
        breda.rejects("NoAgreement", breda.teamLead(), new ShowAgreement(first.agreement(), Optional.of(1)));
        gouda.rejects("NoSuchProposal", gouda.teamLead(), new ShowTerms(first.agreement(), 3, Optional.empty()));
    }

    @Test
    void theApproverGetsTheWordsOfTheCallAndTheSignedTextKeepsItsParticulars() {
        Draft proposal = delft.call(delft.budgetHolder(0), new ProposeAgreement(first));
        ShowTerms ofCall = new ShowTerms(first.agreement(), 1, Optional.of(first.terms()));
        assertThat(delft.call(delft.budgetHolder(1), ofCall).after().wording()).contains(first.wording());
        delft.approve(proposal);
        gouda.carryOut(HarnessTerms.signing(first));
        TermsView signed = view(delft).shown().after();

        gouda.carryOut(new ChangeParticulars(TermsDesk.particulars("Groot Gouda")));

        assertThat(view(delft).shown().after()).isEqualTo(signed);
        assertThat(signed.parties()).allMatch(party -> party.consent().isPresent());
    }

    @Test
    void warnsOfAClientWithoutABudget() {
        OfferedTerms later = HarnessTerms.between(delft, gouda)
                .term(LocalDate.of(2030, 1, 1), LocalDate.of(2030, 6, 30))
                .rate("Adviser", 8_500)
                .build();
        Draft proposal = delft.call(delft.budgetHolder(0), new ProposeAgreement(later));
        assertThat(delft.notes(proposal)).containsExactly(Note.warning("ClientWithoutBudget", "year", 2030));
    }
}
