package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.account;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.day;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.id;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.payout;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.audit.AuditFacts.FamilyEvent;
import org.tallystick.examples.municipality.audit.AuditFacts.FamilyTrail;

class FamilyFindingsTest {
    private static List<FamilyEvent> on(int... days) {
        return IntStream.of(days)
                .mapToObj(number -> new FamilyEvent(day(number), id("order " + number)))
                .toList();
    }

    private static List<FindingRule> of(List<FamilyEvent> changes, List<FamilyEvent> means, List<FamilyEvent> erasure) {
        FamilyTrail family = new FamilyTrail(
                List.of(account("family")), changes, means, erasure.stream().findFirst());
        return rules(FamilyFindings.of(List.of(family), List.of(payout("family", 30, "A"))));
    }

    @Test
    void anErasureWithinNinetyDaysOfPaperOrAChangeIsFound() {
        assertThat(of(on(), on(10), on(100))).containsExactly(FindingRule.ERASED_SOON);
        assertThat(of(on(99), on(), on(100))).containsExactly(FindingRule.ERASED_SOON);
        assertThat(of(on(9), on(9), on(100))).isEmpty();
    }

    @Test
    void aPayoutBetweenTwoChangesIsFound() {
        assertThat(of(on(29, 31), on(), on())).containsExactly(FindingRule.FAMILY_CHANGED_AROUND_PAYOUT);
        assertThat(of(on(28, 29), on(), on())).isEmpty();
        assertThat(of(on(30), on(), on())).isEmpty();
        assertThat(of(on(29, 45), on(), on())).isEmpty();
    }
}
