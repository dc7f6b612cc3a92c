package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.day;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.id;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Staff;
import org.tallystick.examples.municipality.audit.AuditFacts.Enrolment;
import org.tallystick.examples.municipality.audit.AuditFacts.OrderTrail;
import org.tallystick.model.Hash;

class StaffFindingsTest {
    private static OrderTrail order(String preparer, String approver, String rejecter, int failed, boolean isFiled) {
        return new OrderTrail(id("order"), day(1), id(preparer), person(approver), person(rejecter), failed, isFiled);
    }

    private static Optional<Hash> person(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(id(name));
    }

    private static List<FindingRule> of(OrderTrail... orders) {
        return rules(StaffFindings.of(List.of(orders), List.of(), Optional.empty()));
    }

    /** Five orders for each pair of letters: preparer and approver. */
    private static List<FindingRule> ofPairs(String... pairs) {
        return of(Stream.of(pairs)
                .flatMap(pair -> Stream.generate(() -> order(pair.substring(0, 1), pair.substring(1), "", 0, true))
                        .limit(5))
                .toArray(OrderTrail[]::new));
    }

    @Test
    void ordersThatWentWrongAreFoundButNotThoseThatTheirPreparerTookBack() {
        assertThat(of(order("a", "b", "", 0, true), order("a", "", "a", 0, true)))
                .isEmpty();
        assertThat(of(order("a", "", "b", 0, true), order("a", "b", "a", 0, true)))
                .containsExactly(FindingRule.ORDER_REJECTED, FindingRule.ORDER_REJECTED);
        assertThat(of(order("a", "b", "", 2, false)))
                .containsExactly(FindingRule.ORDER_NOT_FILED, FindingRule.STEPS_FAILED);
    }

    @Test
    void aPairIsFoundOnlyIfItKeepsToItselfAmongColleagues() {
        assertThat(ofPairs("ab", "ba", "cd")).containsExactly(FindingRule.CLOSED_PAIR);
        assertThat(ofPairs("ab", "ba")).isEmpty();
        assertThat(ofPairs("ab", "ba", "ac")).isEmpty();
        assertThat(ofPairs("ab", "ab", "cd")).isEmpty();
    }

    @Test
    void personsWhoComeLateOrHaveNoNameOfTheirOwnAreFound() {
        List<Enrolment> persons = List.of(
                new Enrolment(new Staff(id("a"), "Olga"), day(0)),
                new Enrolment(new Staff(id("twin"), "olga"), day(0)),
                new Enrolment(new Staff(id("nameless"), ""), day(0)),
                new Enrolment(new Staff(id("late"), "Piet"), day(2)));
        assertThat(StaffFindings.of(List.of(order("a", "late", "", 0, true)), persons, Optional.of(day(1))))
                .extracting(finding -> finding.persons().get(0), AuditFinding::count)
                .containsExactly(tuple(id("twin"), 0), tuple(id("nameless"), 0), tuple(id("late"), 1));
    }
}
