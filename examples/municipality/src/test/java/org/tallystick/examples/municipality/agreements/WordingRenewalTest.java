package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.BenchOrganisation;
import org.tallystick.examples.municipality.BenchRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.demo.TermsBuilder;

class WordingRenewalTest {
    @Test
    void theWordsOutliveALongAgreementBySevenYears() {
        BenchRegion region = new BenchRegion();
        BenchOrganisation delft = BenchTerms.member(region, "delft");
        BenchOrganisation gouda = BenchTerms.member(region, "gouda");
        TermsBuilder form = BenchTerms.between(delft, gouda).term(region.today(), LocalDate.of(2036, 12, 31));
        OfferedTerms offer = BenchTerms.agree(form.rate("Adviser", 8_500).build(), delft, gouda);

        for (int year = 2028; year <= 2045; year++) {
            region.advanceTo(LocalDate.of(year, 1, 1));
            new WordingRenewal(gouda.organisation(), new Agreements(gouda.organisation())).run(gouda.clerk());
        }

        assertThat(new Agreements(gouda.organisation()).get(offer.agreement()).wording())
                .isEqualTo(offer.wording());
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
