package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.examples.municipality.demo.story.FraudAttempt.FraudVerdict;
import org.tallystick.examples.municipality.demo.story.SchoolYearResults.MoneyResults;
import org.tallystick.examples.municipality.demo.story.SchoolYearResults.TimeResults;
import org.tallystick.model.Amount;

class SchoolYearResultsTest {
    private static final Budget TOTALS = new Budget(Amount.of(900), Amount.ZERO, Amount.of(500), Amount.of(100));

    private static List<FraudAttempt> attempts(int count, FraudVerdict verdict) {
        return Collections.nCopies(count, new FraudAttempt("shop/test", "Something", verdict, "Suspended"));
    }

    private static SchoolYearResults year(int faults, List<FraudAttempt> frauds, double restart) {
        return new SchoolYearResults(
                50,
                6,
                1_500,
                new MoneyResults(TOTALS, 400, faults),
                faults,
                Map.of(),
                Collections.nCopies(faults, "a right"),
                faults == 0,
                Map.of("town.log", (long) faults),
                frauds,
                new TimeResults(Map.of("p50", 100L), List.of(5.0), 20, 4, restart, 600));
    }

    @Test
    void aSoundYearHasNoFaults() {
        assertThat(year(0, attempts(20, FraudVerdict.SEEN), 8).failures()).isEmpty();
    }

    @Test
    void eachWrongResultIsAFailure() {
        assertThat(year(1, attempts(19, FraudVerdict.UNSEEN), 8.1).failures())
                .containsExactly(
                        "overspent",
                        "wrong_refusals",
                        "differences",
                        "roots_equal",
                        "personal_data_found",
                        "fraud_attempts",
                        "fraud_unseen",
                        "restart_s");
    }

    @Test
    void theFileCountsTheVerdicts() {
        assertThat(year(0, attempts(2, FraudVerdict.UNSEEN), 7.5).toJson().replace(" ", ""))
                .contains(
                        "\"fraud_attempts\":2",
                        "\"fraud_unseen\":2",
                        "\"verdict\":\"unseen\"",
                        "\"restart_s\":7.5",
                        "\"left\":500");
    }
}
