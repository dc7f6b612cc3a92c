package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.DeclineAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListedAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.TermsView;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.model.Hash;

/** Delft's node lies: it proposes past its own operations. */
class WordingsTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation delft = HarnessTerms.member(region, "delft");
    private final HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");
    private final TermsBuilder form = HarnessTerms.between(delft, gouda).rate("Adviser", 8_500);

    private void propose(OfferedTerms offer) {
        delft.order(new ProposeTerms(new Party("delft"), offer.agreement(), offer.version(), offer.terms()));
    }

    private void propose(OfferedTerms offer, Wording sent) {
        Hash dossier = Wordings.dossierOf(offer.agreement(), offer.terms().wording(), "gouda");
        delft.clerk().file(Edit.create(dossier, sent).sharedWith("gouda"));
        propose(offer);
    }

    private void assertCannotBeSigned(String reason, OfferedTerms offer) {
        gouda.rejects(reason, gouda.budgetHolder(0), HarnessTerms.signing(offer));
        TermsView shown = gouda.call(gouda.manager(), new ShowAgreement(offer.agreement(), Optional.empty()))
                .shown()
                .after();
        assertThat(shown.fault()).contains(reason);
        assertThat(shown.wording()).isEmpty();
        assertThat(gouda.call(gouda.manager(), new ListAgreements()))
                .extracting(ListedAgreement::id)
                .contains(offer.agreement());
        gouda.call(
                gouda.budgetHolder(0),
                new DeclineAgreement(
                        offer.agreement(), offer.version(), offer.terms().hash()));
    }

    @Test
    void wordsThatWereNeverSentCannotBeSigned() {
        OfferedTerms offer = form.build();
        propose(offer);
        assertCannotBeSigned("WordingMissing", offer);
    }

    @Test
    void otherWordsThanThoseOfTheCommitmentCannotBeSigned() {
        OfferedTerms offer = form.build();
        propose(offer, form.titleAndDescription("Something else", "").build().wording());
        assertCannotBeSigned("WordingDiffers", offer);
    }

    @Test
    void aPriceWithoutANameCannotBeSigned() {
        Wording oneName = form.build().wording();
        OfferedTerms offer = form.rate("Hidden", 99_900).build(oneName);
        propose(offer, oneName);
        assertCannotBeSigned("WordingDiffers", offer);
    }

    @Test
    void wordsThatTurnTheTextRoundCannotBeSigned() {
        OfferedTerms offer = form.titleAndDescription("Advice " + Character.toString(0x202e) + "001", "")
                .build();
        propose(offer, offer.wording());
        assertCannotBeSigned("WordingUnreadable", offer);
    }

    @Test
    void anAmendmentWithAnotherSecretCannotBeSigned() {
        OfferedTerms first = HarnessTerms.agree(form.build(), delft, gouda);
        Wording other = HarnessTerms.between(delft, gouda)
                .rate("Adviser", 8_500)
                .build()
                .wording();
        OfferedTerms next = TermsBuilder.after(first).build(other);
        delft.rejects("SecretChanged", delft.budgetHolder(0), new ProposeAgreement(next));
        propose(next, other);
        assertCannotBeSigned("SecretChanged", next);
    }

    @Test
    void theCommitmentOfAnotherAgreementShowsNoWords() {
        HarnessOrganisation breda = HarnessTerms.member(region, "breda");
        OfferedTerms secret = HarnessTerms.agree(
                HarnessTerms.between(breda, gouda).rate("Adviser", 100).build(), breda, gouda);
        OfferedTerms borrowed = form.build(secret.wording());
        propose(borrowed);
        assertCannotBeSigned("WordingMissing", borrowed);
    }

    @Test
    void withheldWordsCanBeSignedOnceTheyArriveAndThenNeedNoSender() {
        OfferedTerms offer = form.build();
        delft.carryOut(new ProposeAgreement(offer));
        delft.setAway(true);
        gouda.rejects("WordingWithheld", gouda.budgetHolder(0), HarnessTerms.signing(offer));
        delft.setAway(false);
        region.advance(Duration.ofMinutes(1));
        Draft signature = gouda.call(gouda.budgetHolder(0), HarnessTerms.signing(offer));

        Hash dossier = Wordings.dossierOf(offer.agreement(), offer.terms().wording(), "gouda");
        Wording changed = form.titleAndDescription("Changed", "").build().wording();
        delft.clerk()
                .file(delft.organisation()
                        .dossiers()
                        .get(dossier, Wording.class)
                        .revise(changed)
                        .sharedWith("gouda"));
        delft.setAway(true);
        gouda.approve(signature);

        assertThat(new Agreements(gouda.organisation()).get(offer.agreement()).wording())
                .isEqualTo(offer.wording());
    }
}
