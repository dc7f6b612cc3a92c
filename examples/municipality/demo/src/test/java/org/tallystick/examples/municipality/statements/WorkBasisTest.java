package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;

class WorkBasisTest {
    private final WorkBasis basis = HarnessWork.unsigned(
            terms -> terms.periods(Cycle.QUARTER, true).term(LocalDate.of(2027, 11, 15), LocalDate.of(2028, 4, 10)));

    @Test
    void thePeriodsAreThoseThatHaveStartedWithinTheAgreement() {
        assertThat(basis.periods(LocalDate.of(2027, 11, 14))).isEmpty();
        assertThat(basis.periods(LocalDate.of(2029, 1, 1)))
                .containsExactly(YearMonth.of(2028, 4), YearMonth.of(2028, 1), YearMonth.of(2027, 10));
        assertThat(basis.daysIn(YearMonth.of(2027, 10))).isEqualTo(47);
        assertThat(basis.daysIn(YearMonth.of(2028, 4))).isEqualTo(10);
    }

    @Test
    void aSubjectIsTheSameForAllSpellingsAndDiffersBetweenPeriods() {
        assertThat(basis.subject(YearMonth.of(2028, 1), "Anna Bos"))
                .isEqualTo(basis.subject(YearMonth.of(2028, 1), "BOS, Anna"))
                .isNotEqualTo(basis.subject(YearMonth.of(2028, 4), "Anna Bos"));
    }
}
