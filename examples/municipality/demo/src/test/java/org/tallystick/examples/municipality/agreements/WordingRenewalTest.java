package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.RejectingClerk;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.demo.TermsBuilder;

class WordingRenewalTest {
    @Test
    void theWordsOutliveALongAgreementBySevenYears() {
        HarnessRegion region = new HarnessRegion();
        HarnessOrganisation delft = HarnessTerms.member(region, "delft");
        HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");
        TermsBuilder form = HarnessTerms.between(delft, gouda).term(region.today(), LocalDate.of(2036, 12, 31));
        OfferedTerms offer = HarnessTerms.agree(form.rate("Adviser", 8_500).build(), delft, gouda);

        for (int year = 2028; year <= 2045; year++) {
            region.advanceTo(LocalDate.of(year, 1, 1));
            new WordingRenewal(gouda.organisation(), new Agreements(gouda.organisation())).run(gouda.clerk());
        }

        assertThat(new Agreements(gouda.organisation()).get(offer.agreement()).wording())
                .isEqualTo(offer.wording());
    }

    @Test
    void aWordingThatCannotBeFiledHoldsUpNoOther() {
        HarnessRegion region = new HarnessRegion();
        HarnessOrganisation gouda = HarnessTerms.member(region, "gouda");
        for (String name : List.of("delft", "leiden")) {
            HarnessOrganisation client = HarnessTerms.member(region, name);
            TermsBuilder form = HarnessTerms.between(client, gouda).term(region.today(), LocalDate.of(2036, 12, 31));
            HarnessTerms.agree(form.rate("Adviser", 8_500).build(), client, gouda);
        }
        region.advanceTo(region.today().plusYears(2));
        WordingRenewal renewal = new WordingRenewal(gouda.organisation(), new Agreements(gouda.organisation()));

        assertThat(RejectingClerk.attemptsOf(renewal::run)).isEqualTo(2);
    }

    @Test
    void theRenewalsEnd() {
        LocalDate lastDay = LocalDate.of(2027, 12, 31);
        assertThat(WordingRenewal.isDue(LocalDate.of(2027, 1, 1), lastDay, LocalDate.of(2028, 12, 31)))
                .isFalse();
        assertThat(WordingRenewal.isDue(LocalDate.of(2027, 1, 1), lastDay, LocalDate.of(2029, 1, 1)))
                .isTrue();
        assertThat(WordingRenewal.isDue(LocalDate.of(2029, 1, 1), lastDay, LocalDate.of(2035, 1, 1)))
                .isFalse();
    }
}
