package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementStanding;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementView;
import org.tallystick.examples.municipality.agreements.AgreementOperations.CountProposals;
import org.tallystick.examples.municipality.agreements.AgreementOperations.DeclineAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.GiveNotice;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SignAgreement;
import org.tallystick.examples.municipality.agreements.Agreements.Agreed;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.suppliers.HarnessSupplier;
import org.tallystick.model.Hash;

class TermsSigningTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation delft = HarnessTerms.member(region, "delft");
    private final HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");
    private final OfferedTerms first =
            HarnessTerms.between(delft, gouda).rate("Adviser", 8_500).build();
    private final Hash id = first.agreement();

    private Agreed at(HarnessOrganisation node) {
        return new Agreements(node.organisation()).get(id);
    }

    private static DeclineAgreement declining(OfferedTerms offer) {
        return new DeclineAgreement(
                offer.agreement(), offer.version(), offer.terms().hash());
    }

    @Test
    void bothNodesReadWhatBothHaveSigned() {
        delft.carryOut(new ProposeAgreement(first));
        assertRejected("NoAgreement", () -> at(delft));
        assertThat(new Agreements(gouda.organisation())
                        .awaiting(gouda.organisation().party()))
                .containsExactly(new TermsId(id, 1));

        gouda.carryOut(HarnessTerms.signing(first));

        assertThat(at(gouda)).isEqualTo(at(delft));
        assertThat(at(gouda).wording()).isEqualTo(first.wording());
        assertThat(gouda.call(gouda.teamLead(), new CountProposals())).isZero();
        assertRejected("NoAgreement", () -> at(HarnessTerms.member(region, "breda")));
    }

    @Test
    void onlyBudgetHoldersBindTheirOrganisation() {
        delft.rejects("NotAllowed", delft.manager(), new ProposeAgreement(first));
        delft.carryOut(new ProposeAgreement(first));
        gouda.rejects("NotAllowed", gouda.teamLead(), HarnessTerms.signing(first));
        gouda.rejects("NotAllowed", gouda.manager(), declining(first));
        gouda.rejects("NotAllowed", delft.budgetHolder(0), HarnessTerms.signing(first));
    }

    @Test
    void aSignatureIsForExactlyOneHashAndIsGivenOnce() {
        delft.carryOut(new ProposeAgreement(first));
        gouda.rejects("NoSuchProposal", gouda.budgetHolder(0), new SignAgreement(id, 1, Secrets.random()));
        delft.rejects("NoSuchProposal", delft.budgetHolder(0), HarnessTerms.signing(first));
        gouda.call(gouda.budgetHolder(0), HarnessTerms.signing(first));
        gouda.rejects("TermsOrderWaits", gouda.budgetHolder(1), HarnessTerms.signing(first));
    }

    @Test
    void aProposalThatIsWithdrawnDuringItsApprovalIsNotSigned() {
        delft.carryOut(new ProposeAgreement(first));
        Draft signature = gouda.call(gouda.budgetHolder(0), HarnessTerms.signing(first));
        delft.call(delft.budgetHolder(1), declining(first));

        assertThat(gouda.notes(signature)).containsExactly(Note.warning("ProposalGone"));
        assertThat(gouda.tryToApprove(signature)).containsExactly("NoSuchProposal");
    }

    @Test
    void anAmendmentKeepsTheSubjectsAndTheOldWords() {
        HarnessTerms.agree(first, delft, gouda);
        OfferedTerms rejected = TermsBuilder.after(first).price(0, 9_900).build();
        gouda.carryOut(new ProposeAgreement(rejected));
        delft.call(delft.budgetHolder(0), declining(rejected));
        HarnessTerms.agree(
                TermsBuilder.after(first)
                        .price(0, 9_000)
                        .titleAndDescription("Advice", "")
                        .build(),
                gouda,
                delft);

        YearMonth march = YearMonth.of(2027, 3);
        assertThat(at(delft).wording().title()).isEqualTo("Advice");
        assertThat(at(delft).wording().subject(id, march, "ada"))
                .isEqualTo(first.wording().subject(id, march, "ada"));
        assertThat(new Agreements(delft.organisation()).get(id, 1).wording()).isEqualTo(first.wording());
    }

    @Test
    void aTransferNeedsThreePartiesAndBringsTheSecretToTheNewOne() {
        HarnessOrganisation breda = HarnessTerms.member(region, "breda");
        HarnessTerms.agree(first, delft, gouda);
        OfferedTerms transfer = TermsBuilder.after(first)
                .parties(new Party("delft"), new Party("breda"))
                .build();
        HarnessTerms.agree(transfer, gouda, breda);
        assertThat(at(delft).version()).isEqualTo(1);

        delft.carryOut(HarnessTerms.signing(transfer));

        assertThat(at(breda).wording().secret()).isEqualTo(first.wording().secret());
        assertRejected("NoAgreement", () -> new Agreements(breda.organisation()).get(id, 1));
        gouda.rejects("NoAgreement", gouda.budgetHolder(0), new GiveNotice(id, region.today()));
        gouda.rejects(
                "NoAgreement",
                gouda.budgetHolder(0),
                new ProposeAgreement(TermsBuilder.after(transfer).build()));
    }

    @Test
    void noticeEndsAnAgreementAfterItsDays() {
        HarnessTerms.agree(first, delft, gouda);
        gouda.carryOut(new GiveNotice(id, region.today()));

        LocalDate end = region.today().plusDays(30);
        assertThat(at(delft).row().lastDay()).isEqualTo(end);
        delft.rejects("EndsSooner", delft.budgetHolder(0), new GiveNotice(id, end.minusDays(1)));
    }

    @Test
    void anOutsideSupplierSignsAndGivesNoticeForItselfOnly() {
        HarnessSupplier painter =
                HarnessSupplier.registered(region, delft, "Painter").admitted();
        HarnessSupplier rival =
                HarnessSupplier.registered(region, delft, "Rival").admitted();
        OfferedTerms offer = HarnessTerms.between(new Party("delft"), painter.party())
                .milestone("Walls", 50_000)
                .build();
        delft.carryOut(new ProposeAgreement(offer));
        SignTerms act = new SignTerms(painter.party(), offer.agreement(), 1, offer.agreement());

        delft.rejects("NotAllowed", rival.key(), HarnessTerms.word(region, rival.key(), act));
        delft.rejects("NotAllowed", delft.budgetHolder(0), HarnessTerms.word(region, painter.key(), act));
        delft.rejects("NoAgreement", rival.key(), new ShowAgreement(offer.agreement(), Optional.empty()));
        assertThat(rival.call(new ListAgreements())).isEmpty();
        HarnessTerms.signAsSupplier(region, delft, painter.key(), offer);
        painter.call(HarnessTerms.word(
                region, painter.key(), new EndAgreement(painter.party(), offer.agreement(), region.today())));

        AgreementView view = painter.call(new ShowAgreement(offer.agreement(), Optional.empty()));
        assertThat(view.standing()).isEqualTo(AgreementStanding.RUNNING);
        assertThat(view.row().orElseThrow().notice()).isPresent();
        assertThat(view.shown().after().parties())
                .allMatch(party ->
                        party.persons().isEmpty() && party.particulars().isPresent());
    }
}
